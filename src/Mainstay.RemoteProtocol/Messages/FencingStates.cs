namespace Mainstay.RemoteProtocol;

/// <summary>The values of <c>st_state</c> in the history of Pacemaker's fencer.</summary>
public static class FencingStates
{
    private const int Running = 1;
    private const int Succeeded = 2;
    private const int Failed = 4;

    /// <summary>The number for <c>success</c>, <c>failed</c> or <c>pending</c>.</summary>
    public static int Number(string state) => state switch { "success" => Succeeded, "pending" => Running, _ => Failed };

    /// <summary>The word for a number. An operation is pending unless it is known to have ended.</summary>
    public static string Name(long? number) => number switch { Succeeded => "success", Failed => "failed", _ => "pending" };
}
