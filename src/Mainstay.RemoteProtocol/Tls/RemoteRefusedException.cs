namespace Mainstay.RemoteProtocol;

/// <summary>A connection has failed for a reason that another attempt would not cure, such as a missing or wrong key.</summary>
public sealed class RemoteRefusedException(string message, Exception? cause = null) : IOException(message, cause);
