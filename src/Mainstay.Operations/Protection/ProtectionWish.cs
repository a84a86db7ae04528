using System.Net;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Resources;

namespace Mainstay.Operations.Protection;

/// <summary>A file system that moves with a service. Without a type, the nodes read it from the device.</summary>
public sealed record ServiceDisk(string Device, string Directory, string? Type);

/// <summary>What <c>protect</c> is asked for.</summary>
/// <param name="Units">The systemd units, in the order in which they start.</param>
public sealed record ProtectionWish(IReadOnlyList<string> Units)
{
    /// <summary>The id of the group, or null for the name of the first unit.</summary>
    public string? Name { get; init; }

    /// <summary>The service's IP address, with an optional prefix length.</summary>
    public string? Address { get; init; }

    /// <summary>The service's file system.</summary>
    public ServiceDisk? Disk { get; init; }

    /// <summary>The URL at which the service has to answer.</summary>
    public string? Url { get; init; }

    /// <summary>The node that keeps the service if several run it.</summary>
    public string? From { get; init; }

    /// <summary>The nodes that may run the service. An empty list means all members.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    internal string? Ip => Address?.Split('/')[0];

    /// <summary>The command line of this wish. It has a placeholder for a URL that may hold a password.</summary>
    internal string Command
    {
        get
        {
            (string Name, string? Value)[] options =
            [
                ("--name", Name), ("--address", Address),
                ("--filesystem", Disk?.Device), ("--directory", Disk?.Directory), ("--fstype", Disk?.Type),
                ("--check", Url.AsSpan().ContainsAny('@', '?') ? "URL" : Url),
                ("--from", From), ("--nodes", Nodes.Count > 0 ? string.Join(',', Nodes) : null),
            ];
            var given = options.Where(option => option.Value is not null).SelectMany(option => new[] { option.Name, option.Value! });
            return UnfinishedProtection.CommandStart + ShellScript.Words([.. Units, .. given]);
        }
    }

    internal ServiceSurveyRequest Question => new([.. Units.Select(UnitDefinition.NameOf)], Ip, Disk?.Device, Disk?.Directory);

    /// <summary>Refuses the mistakes that need no look at a host.</summary>
    internal void Check()
    {
        if (Units.FirstOrDefault(unit => ValueRule.Address.Accepts(unit.Split('/')[0])) is { } address)
        {
            throw CommandFailure.Of("protect-address-as-unit", $"{address:address} is no unit: write --address {address:_}");
        }

        if (Question.Units.Select(HostUnit.CheckName).FirstOrDefault(problem => problem is not null) is { } wrong)
        {
            throw new CommandFailure(new Report(ReportSeverity.Error, wrong));
        }

        if (Address is not null && ResourceDraft.AddressParameters(Address).Count > 1 && !IPNetwork.TryParse(Address, out _))
        {
            throw CommandFailure.Of("protect-prefix-invalid", $"{Address:address} has a wrong prefix length: write it as in 192.0.2.10/24");
        }

        if (Disk is { Directory: not ['/', _, ..] })
        {
            throw CommandFailure.Of("protect-directory-invalid", "--directory needs the absolute path of a mount point other than /");
        }

        if (Url is not null) CheckUrl(Url);
    }

    private void CheckUrl(string text)
    {
        var url = UrlCheck.Parse(text) ?? throw CommandFailure.Of(
            "check-url-invalid", "the URL to check must begin with http:// or https://, and must not contain a login");
        if (!IPAddress.TryParse(url.DnsSafeHost, out var asked) || IPAddress.IsLoopback(asked)) return;
        if (IPAddress.TryParse(Ip, out var own) && own.Equals(asked)) return;
        throw CommandFailure.Of(
            "protect-url-foreign", $"{url.Host:address} does not move with the service: let --check name localhost or the --address");
    }
}
