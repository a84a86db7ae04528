namespace Mainstay.Operations.Hosts;

/// <summary>A file as one host has it.</summary>
/// <param name="Host">The host.</param>
/// <param name="Content">The bytes of the file.</param>
public sealed record HostFileContent(string Host, byte[] Content);
