namespace Mainstay.Operations.Hosts;

/// <summary>What one host has answered, or why it has not.</summary>
public sealed record PeerAnswer<T>(string Name, T? Value, HostException? Failure)
{
    /// <summary>The failure with the host's name, or null.</summary>
    public Message? Problem =>
        Failure is null ? null : Message.Of("host-problem", $"{Name:host}: {Failure.Detail:problem}");

    /// <summary>The failure with the host's name as an error, or null.</summary>
    public Report? Error => Failure is null
        ? null
        : new Report(ReportSeverity.Error, Problem!, Failure.Category).With("id", Failure.Detail.ValueOf("id"));
}
