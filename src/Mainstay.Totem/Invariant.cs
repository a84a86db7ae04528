namespace Mainstay.Totem;

/// <summary>The engine found itself in an impossible state. A programming error: the process must end.</summary>
public sealed class InvariantException : Exception
{
    /// <summary>Creates the exception without a message.</summary>
    public InvariantException()
    {
    }

    /// <summary>Creates the exception with a description of the violation.</summary>
    public InvariantException(string message)
        : base(message)
    {
    }

    /// <summary>Creates the exception with a description of the violation and its cause.</summary>
    public InvariantException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}

/// <summary>
/// Assertions that stay on in production. Use them for programming errors, never to validate a peer's input.
/// </summary>
internal static class Invariant
{
    public static void Check(bool condition, string message)
    {
        if (!condition)
        {
            Fail(message);
        }
    }

    private static void Fail(string message) => throw new InvariantException(message);
}
