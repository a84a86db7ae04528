namespace Mainstay.Operations.Guided;

/// <summary>How a guided command gets a token for a host that this one does not know.</summary>
public sealed record HostAccess
{
    /// <summary>Whether the invitations of other hosts are fetched through ssh.</summary>
    public bool UsesSsh { get; init; } = true;

    /// <summary>Whether the command asks for the password of hacluster before it asks for invitations.</summary>
    public bool AsksForPassword { get; init; }

    /// <summary>The shell command that replaces <c>ssh</c>, or null.</summary>
    public string? RemoteShell { get; init; }

    /// <summary>The line of a plan.</summary>
    internal Message Describe(IEnumerable<string> strangers)
    {
        var hosts = Message.Join(ListStyle.And, strangers);
        return this switch
        {
            { AsksForPassword: true } => Message.Of(
                "create-plan-password", $"Introduce this host to {hosts:hosts} by a password. Only then can they be checked."),
            { UsesSsh: true } => Message.Of(
                "create-plan-ssh", $"Introduce this host to {hosts:hosts} through ssh. Only then can they be checked."),
            _ => Message.Of("create-plan-invite", $"Introduce this host to {hosts:hosts} by invitations. Only then can they be checked."),
        };
    }
}
