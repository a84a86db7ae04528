using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Storage;

/// <summary>Keeps this node's <see cref="StorageNotices"/> current, and settles its forks. It sleeps while there are none.</summary>
internal sealed class StorageWatch(ManagerLoop loop, ConfigurationStore store, string node, ILogger logger)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);

    /// <summary>The forks that this run of the manager has found it cannot bring back by itself.</summary>
    private readonly HashSet<string> _leftToAdministrator = new(StringComparer.Ordinal);

    private IEnumerable<StoredFork> OpenForks => store.Forks.All.Where(fork => !fork.IsSettled);

    /// <summary>Watches until the manager ends.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var isMember = await loop.QueryAsync(static views => views.Mode == ReplicaMode.Member)
                .WaitAsync(stopping).ConfigureAwait(false);
            var hasWork = !isMember || await UpdateAsync(stopping).ConfigureAwait(false);
            var pause = hasWork ? Task.Delay(s_interval, stopping) : store.Forks.AwaitChangeAsync(stopping);
            await pause.ConfigureAwait(false);
        }
    }

    /// <returns>Whether this node has notices.</returns>
    private async Task<bool> UpdateAsync(CancellationToken stopping)
    {
        var notices = await loop.QueryAsync(StorageNotices.Read).WaitAsync(stopping).ConfigureAwait(false);
        var own = notices.FindAll(notice => notice.Node == node);
        foreach (var fork in OpenForks)
        {
            if (StorageNotices.Settles(own, fork) || await TryBringBackAsync(fork, stopping).ConfigureAwait(false)) Settle(fork);
        }

        var wanted = OpenForks.ToDictionary(fork => StorageNotices.Prefix + fork.Name, StorageNotices.ValueOf, StringComparer.Ordinal);
        if (store.HasDamagedFiles) wanted[StorageNotices.Damage] = "true";
        var differing = own.Select(notice => notice.Name).ToHashSet(StringComparer.Ordinal);
        differing.SymmetricExceptWith(wanted.Keys);
        foreach (var name in differing)
        {
            var value = wanted.GetValueOrDefault(name);
            _ = await loop.RequestAsync(id => StorageNotices.Set(id, node, name, value), stopping).ConfigureAwait(false);
        }

        return wanted.Count > 0 || own.Count > 0;
    }

    private void Settle(StoredFork fork)
    {
        try
        {
            store.Forks.Put(fork with { IsSettled = true });
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            logger.Degraded("storage", $"The end of {fork.Name} cannot be stored, and is tried again: {exception.Message}");
        }
    }

    /// <summary>
    /// Restores a minority's changes if the other nodes, which never had them, merely started first and changed
    /// nothing. A majority's changes are not restored. They are missing only if disks were rolled back, which the
    /// administrator may have intended.
    /// </summary>
    private async Task<bool> TryBringBackAsync(StoredFork fork, CancellationToken stopping)
    {
        if (!fork.WasOnMinority || !_leftToAdministrator.Add(fork.Name)) return false;
        if (Read(fork.Common) is not { } common || Read(fork.Last) is not { } dropped) return false;
        var present = await loop.QueryAsync(static views => views.GetConfiguration()).WaitAsync(stopping).ConfigureAwait(false);
        if (present is null || Print(present) != Print(common)) return false;
        var change = new CibChange
        {
            Operation = "replace",
            Scope = "configuration",
            Client = "mainstay-manager",
            IfVersion = common.Version.ToString(),
            Xml = Print(dropped),
        };
        var answer = await loop.RequestAsync(id => new ChangeCib(id, change, IsDryRun: false), stopping).ConfigureAwait(false);
        if (answer is Refused { Code: AnswerCodes.Disconnected or AnswerCodes.NoQuorum }) _leftToAdministrator.Remove(fork.Name);
        if (answer is not CibChanged) return false;
        logger.Degraded("storage", $"The changes of {fork.Name} are back in force, because the other nodes had changed nothing");
        return true;
    }

    private static string Print(CibDocument document) =>
        CibWriter.Print(document.Root.Element("configuration") ?? new XElement("configuration"), CibPrintStyle.Compact);

    private CibDocument? Read(RevisionPlace? place) =>
        place is not null && store.Read(place.Number) is { } xml ? CibDocument.Parse(xml).Document : null;
}
