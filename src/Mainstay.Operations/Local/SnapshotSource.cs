using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Local;

/// <summary>Reads the cluster's state: from a file, or from the manager of this host.</summary>
public static class SnapshotSource
{
    /// <summary>
    /// The present state. A caller that prints no operations can ask for <paramref name="isBrief"/>, which leaves out the
    /// probes that have found nothing. They are nine tenths of a large CIB.
    /// </summary>
    public static ClusterSnapshot Read(
        OperationContext context,
        string? file,
        DateTimeOffset now,
        bool withConstraints = true,
        bool hidesSecrets = false,
        bool isBrief = false)
    {
        var store = CibSource.Of(context, file);
        var isMasked = hidesSecrets || context.HidesSecrets;
        if (isBrief && !isMasked && store is CibLiveSource live) return ReadBrief(context, live, now, withConstraints);
        var cib = store.Read();
        if (isMasked) cib = SecretMask.WithoutSecretAttributes(cib);
        if (!store.IsLive)
        {
            return ClusterSnapshot.Read(cib, now.ToUnixTimeSeconds(), withConstraints: withConstraints);
        }

        var (history, status) = RunTime(context);
        var snapshot = ClusterSnapshot.Read(
            cib, now.ToUnixTimeSeconds(), isLive: true, history, status, withConstraints);
        snapshot.WithoutDeviceVote = LiveVotes.WithoutDeviceVote(context);
        return snapshot;
    }

    private static ClusterSnapshot ReadBrief(OperationContext context, CibLiveSource live, DateTimeOffset now, bool withConstraints)
    {
        var cib = live.ReadBrief();
        var (history, status) = RunTime(context);
        var snapshot = ClusterSnapshot.ReadPacked(cib, now.ToUnixTimeSeconds(), history, status, withConstraints);
        snapshot.WithoutDeviceVote = LiveVotes.WithoutDeviceVote(context);
        return snapshot;
    }

    // An answer without the facts that only the manager has is better than none.
    private static (IReadOnlyList<Client.FencingEvent> History, Client.ManagerStatus? Status) RunTime(OperationContext context)
    {
        try
        {
            return LocalManager.Ask(context, static async (client, token) => (
                await client.GetFencingHistoryAsync(token).ConfigureAwait(false),
                (Client.ManagerStatus?)await client.GetStatusAsync(token).ConfigureAwait(false)));
        }
        catch (CommandFailure)
        {
            return ([], null);
        }
    }
}
