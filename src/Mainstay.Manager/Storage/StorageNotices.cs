using System.Globalization;
using Mainstay.Client;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Storage;

/// <summary>
/// The private node attributes in which a member reports its forks and damaged files. Every release replicates them,
/// and they need neither quorum nor a node agent.
/// </summary>
internal static class StorageNotices
{
    public const string Prefix = "#storage-";
    public const string Damage = Prefix + "damaged";

    /// <summary>The value that any member sets to make the node that stores a fork mark it as settled.</summary>
    public const string Settled = "settled";

    private const string EmptyRevision = "0.0";

    public static List<AttributeView> Read(IManagerViews views) =>
        [.. views.GetAttributes().Where(attribute => attribute.Name.StartsWith(Prefix, StringComparison.Ordinal))];

    public static string ValueOf(StoredFork fork) =>
        string.Create(CultureInfo.InvariantCulture, $"{fork.Common?.Name ?? EmptyRevision} {fork.Last.Name} {fork.Time}");

    public static SetAttribute Set(long request, string node, string name, string? value) =>
        new(request, new AttributeChange { Name = name, Node = node, Value = value, IsPrivate = true }, DampeningMs: null);

    /// <summary>Adds the forks and the damage of the nodes that the status shows.</summary>
    public static ManagerStatus AddTo(ManagerStatus status, IEnumerable<AttributeView> notices, IEnumerable<StoredFork> own)
    {
        var shown = notices.Where(notice => status.Nodes.Any(node => node.Name == notice.Node)).ToList();
        var damaged = shown.Where(notice => notice.Name == Damage).Select(notice => notice.Node).ToList();
        List<ConfigurationFork> forks =
        [
            .. own.Select(fork => View(fork, status.Node, shown)),
            .. shown.Where(notice => notice.Node != status.Node).Select(TryReadFork).OfType<ConfigurationFork>(),
        ];
        return status with { Forks = forks.Count > 0 ? forks : null, DamagedNodes = damaged.Count > 0 ? damaged : null };
    }

    public static bool Settles(IEnumerable<AttributeView> notices, StoredFork fork) =>
        notices.Any(notice => notice.Name == Prefix + fork.Name && notice.Value == Settled);

    private static ConfigurationFork View(StoredFork fork, string node, List<AttributeView> notices) =>
        new(fork.Name, node, fork.Common?.Name ?? EmptyRevision, fork.Last.Name, fork.Time)
        {
            CommonNumber = fork.Common?.Number,
            LastNumber = fork.Last.Number,
            IsSettled = fork.IsSettled || Settles(notices, fork),
        };

    private static ConfigurationFork? TryReadFork(AttributeView notice) =>
        notice.Value.Split(' ') is [var common, var last, var time] && uint.TryParse(time, CultureInfo.InvariantCulture, out var seconds)
            ? new ConfigurationFork(notice.Name[Prefix.Length..], notice.Node, common, last, seconds)
            : null;
}
