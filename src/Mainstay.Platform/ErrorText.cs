namespace Mainstay.Platform;

/// <summary>The reason in an exception, for an administrator.</summary>
public static class ErrorText
{
    /// <summary>The framework reports a time limit as a cancelled task, which says nothing about the cause.</summary>
    public static string Of(Exception error) => error is OperationCanceledException ? "no answer came in time" : error.Message;
}
