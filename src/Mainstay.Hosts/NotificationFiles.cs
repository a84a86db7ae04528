using Mainstay.Hosts.Calls;

namespace Mainstay.Hosts;

/// <summary>
/// The files of notifications. The node agent passes their content between the members without reading it, because only
/// the tool knows the format.
/// </summary>
public sealed class NotificationFiles(HostPaths paths)
{
    /// <summary>The name under which the manager keeps the destinations among its secrets. No resource can have this id.</summary>
    public const string SecretOwner = "@notifications";

    private const int LedgerLengthMax = 4 << 20;

    /// <summary>The folder of the destinations. The manager removes it with the last one.</summary>
    public string Destinations => Path.Combine(SecretsFolder.Of(paths.StateDir), SecretOwner);

    /// <summary>What has been told and what waits, as far as it must survive a reboot.</summary>
    public string Ledger => Path.Combine(paths.StateDir, "notifications.json");

    /// <summary>The folder of the files that a reboot removes.</summary>
    public string RunFolder => Path.Combine(paths.RunDir, "notifications");

    /// <summary>The ledger with this node's timers. A full disk does not keep it from being written.</summary>
    public string State => Path.Combine(RunFolder, "state.json");

    /// <summary>The ledgers that other members have sent.</summary>
    public string Inbox => Path.Combine(RunFolder, "inbox");

    /// <summary>Whether the cluster has a destination.</summary>
    public bool AreUsed => Directory.Exists(Destinations);

    /// <summary>Stores the ledger of another member, and answers with this node's state.</summary>
    public LedgerAnswer Exchange(LedgerOffer offer, DateTimeOffset now)
    {
        var conf = paths.ReadConf();
        if (conf?.ClusterName != offer.Cluster || !conf.NodeNames.Contains(offer.Node, StringComparer.Ordinal))
        {
            throw new HostException(Message.Of("notify-stranger", $"{offer.Node:node} is not a member of this host's cluster"));
        }

        if (offer.Ledger.Length <= LedgerLengthMax) HostFile.Write(Path.Combine(Inbox, Uri.EscapeDataString(offer.Node)), offer.Ledger);
        return new LedgerAnswer(now.ToUnixTimeMilliseconds(), HostFile.ReadText(State));
    }
}
