using System.Globalization;
using Mainstay.Operations.Cluster;

namespace Mainstay.Operations.Logins;

/// <summary>
/// A request that a node agent carries out as root. The protocol of pcsd spells it as a command line of pcs
/// (spec/pcsd-protocol.md section 2.2).
/// </summary>
/// <param name="Words">The command and its operands.</param>
/// <param name="Options">The options with their dashes and values.</param>
public sealed record RelayedCommand(IReadOnlyList<string> Words, IReadOnlyList<string> Options)
{
    /// <summary>The request to destroy the cluster on all its nodes.</summary>
    public static RelayedCommand DestroyCluster { get; } = new(["cluster", "destroy"], ["--all", "--yes"]);

    /// <summary>The request to take nodes out of the cluster.</summary>
    public static RelayedCommand RemoveNodes(IEnumerable<string> nodes, bool isForced) =>
        new(["cluster", "node", "remove", .. nodes], isForced ? ["--force"] : []);

    /// <summary>The request for the corosync.conf of a node.</summary>
    public static RelayedCommand ReadRingFile(string node) => new(["cluster", "corosync", node], []);

    /// <summary>The request to add a node, to enable and start the cluster there, and to wait until it joins.</summary>
    public static RelayedCommand AddAndStart(NewNode node, TimeSpan wait)
    {
        List<string> words = ["cluster", "node", "add", node.Name];
        words.AddRange(node.Addresses.Select(address => "addr=" + address));
        words.AddRange(node.Hardware.Watchdogs.Select(path => "watchdog=" + path));
        words.AddRange(node.Hardware.Disks.Select(path => "device=" + path));
        var seconds = wait.TotalSeconds.ToString("0", CultureInfo.InvariantCulture);
        return new RelayedCommand(words, ["--enable", "--start", "--wait=" + seconds]);
    }
}
