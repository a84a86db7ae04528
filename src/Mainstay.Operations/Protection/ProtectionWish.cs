using System.Net;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Resources;
using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Protection;

/// <summary>A file system that moves with a service. Without a type, the nodes read it from the device.</summary>
public sealed record ServiceDisk(string Device, string Directory, string? Type);

/// <summary>What <c>protect</c> is asked for.</summary>
/// <param name="Units">The systemd units, in the order in which they start.</param>
public sealed record ProtectionWish(IReadOnlyList<string> Units)
{
    /// <summary>Stands for the address in <see cref="Without"/>.</summary>
    public const string AddressWord = "address";

    /// <summary>Stands for the check in <see cref="Without"/>.</summary>
    public const string CheckWord = "check";

    /// <summary>Stands for all members in <see cref="Nodes"/>.</summary>
    public const string AllNodes = "all";

    /// <summary>The id of the group, or null for the name of the first unit.</summary>
    public string? Name { get; init; }

    /// <summary>The service's IP address, with an optional prefix length.</summary>
    public string? Address { get; init; }

    /// <summary>The service's file system.</summary>
    public ServiceDisk? Disk { get; init; }

    /// <summary>The service's volume, and the folders that move into it.</summary>
    public DataWish? Data { get; init; }

    /// <summary>The URL at which the service has to answer, or a command that has to succeed.</summary>
    public string? Url { get; init; }

    /// <summary>The node that keeps the service if several run it.</summary>
    public string? From { get; init; }

    /// <summary>The nodes that may run the service. An empty list means all members, or no change in a repetition.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The parts that the service must not have: its address, its check, or units.</summary>
    public IReadOnlyList<string> Without { get; init; } = [];

    /// <summary>What the administrator says about the service's files and data.</summary>
    public FileChoices Files { get; init; } = FileChoices.None;

    /// <summary>Whether the other nodes first get the files of the node that keeps the service.</summary>
    public bool Syncs { get; init; }

    internal List<string> ExcludedUnits =>
        [.. Without.Where(part => part is not (AddressWord or CheckWord)).Select(UnitDefinition.NameOf).Distinct(StringComparer.Ordinal)];

    internal string? Ip => Address?.Split('/')[0];

    /// <summary>The command line of this wish. It has a placeholder for a command, and for a URL that may hold a password.</summary>
    internal string Command
    {
        get
        {
            (string Name, string? Value)[] options =
            [
                ("--name", Name), ("--address", Address),
                ("--filesystem", Disk?.Device), ("--directory", Disk?.Directory), ("--fstype", Disk?.Type),
                ("--check", Url is null || (UrlCheck.Parse(Url) is not null && !Url.AsSpan().ContainsAny('@', '?')) ? Url : "URL"),
                ("--remove", Without.Count > 0 ? string.Join(',', Without) : null),
                ("--from", From), ("--nodes", Nodes.Count > 0 ? string.Join(',', Nodes) : null),
            ];
            var given = options.Where(option => option.Value is not null).SelectMany(option => new[] { option.Name, option.Value! });
            return UnfinishedProtection.CommandStart + ShellScript.Words([.. Units, .. given, .. Data?.Options ?? [], .. Files.Options]);
        }
    }

    internal ServiceSurveyRequest Question => new([.. Units.Select(UnitDefinition.NameOf)], Ip, Disk?.Device, Disk?.Directory);

    /// <summary>The folders that lie on shared disks or volumes once the wish is met.</summary>
    internal List<string> MountsIn(ClusterFacts cluster) =>
        [.. FileService.MountsOf(cluster), .. Disk is null ? [] : new[] { Disk.Directory }, .. Data?.Folders ?? []];

    internal bool Removes(string word) => Without.Contains(word, StringComparer.Ordinal);

    /// <summary>Refuses the mistakes that need no look at a host.</summary>
    internal void Check()
    {
        CheckWords();
        CheckAim();
    }

    /// <summary>Refuses what is wrong whatever the service has already.</summary>
    internal void CheckWords()
    {
        Files.Check();
        if (MovableFolders.OfPaths(Data?.Folders ?? []).ToList() is [_, ..] mistakes) throw new CommandFailure(mistakes);
        if (Units.FirstOrDefault(unit => ValueRule.Address.Accepts(unit.Split('/')[0])) is { } address)
        {
            throw CommandFailure.Of("protect-address-as-unit", $"{address:address} is no unit: write --address {address:_}");
        }

        if (Question.Units.Concat(ExcludedUnits).Select(HostUnit.CheckName).FirstOrDefault(problem => problem is not null) is { } wrong)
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

        if (Url is not null && ((UrlCheck.Parse(Url) is null && CommandCheck.Parse(Url) is null) || Url.AsSpan().ContainsAny('\n', '\r')))
        {
            throw new CommandFailure(new Report(ReportSeverity.Error, UrlCheck.Invalid));
        }

        string?[] given = [Address is null ? null : AddressWord, Url is null ? null : CheckWord, .. Question.Units];
        if (given.Intersect([.. Without, .. ExcludedUnits], StringComparer.Ordinal).FirstOrDefault() is not { } both) return;
        throw CommandFailure.Of("protect-remove-conflict", $"the command names {both:part} and also removes it: correct --remove");
    }

    /// <summary>Refuses a check that would ask another host.</summary>
    internal void CheckAim()
    {
        if (UrlCheck.Parse(Url ?? "") is not { } url) return;
        if (!IPAddress.TryParse(url.DnsSafeHost, out var asked) || IPAddress.IsLoopback(asked)) return;
        if (IPAddress.TryParse(Ip, out var own) && own.Equals(asked)) return;
        throw CommandFailure.Of(
            "protect-url-foreign", $"{url.Host:address} does not move with the service: let --check name localhost or the --address");
    }
}
