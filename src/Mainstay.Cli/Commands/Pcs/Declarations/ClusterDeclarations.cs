using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Commands.Pcs.Status;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the cluster commands.</summary>
internal static class ClusterDeclarations
{
    private const string NewNode = "NODE [addr=ADDRESS]... [watchdog=PATH] [device=PATH]... [--enable] [--start [--wait[=N]]]";
    private const string Starting = "enable start wait no-watchdog-validation";

    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new(
            "cluster setup",
            "NAME (NODE [addr=ADDRESS]...)... [transport knet|udpu|udp [OPTION=VALUE...]] [link OPTION=VALUE...]... "
                + "[compression OPTION=VALUE...] [crypto OPTION=VALUE...] [totem OPTION=VALUE...] [quorum OPTION=VALUE...] "
            + "[--no-cluster-uuid] [--without-watchdog] [--enable] [--start [--wait[=N]]] | ... --corosync_conf FILE [--overwrite]",
            "name enable start wait no-cluster-uuid without-watchdog no-keys-sync overwrite dry-run",
            ClusterSetup.Run),
        new("cluster start", "[--all | NODE...] [--wait[=N]]", "all wait", ClusterServices.Start),
        new("cluster stop", "[--all | NODE...]", "all wait", ClusterServices.Stop),
        new("cluster kill", "", "", ClusterServices.Kill),
        new("cluster enable", "[--all | NODE...]", "all", ClusterServices.Enable),
        new("cluster disable", "[--all | NODE...]", "all", ClusterServices.Disable),
        new("cluster destroy", "[--all] [--yes]", "all", ClusterServices.Destroy),
        new("cluster auth", "[NODE...] [-u USER] [-p PASSWORD]", "u p token", HostCommands.AuthenticateCluster),
        new("cluster status", "", "", StatusCommand.Cluster),
        new("cluster config", "[show] [--output-format text|cmd|json]", "output-format", ClusterConfig.Show, IsGroup: true),
        new("cluster config show", "[--output-format text|cmd|json]", "output-format", ClusterConfig.Show),
        new("cluster config update", "[transport|compression|crypto|totem OPTION=VALUE...]...", "", RingSettings.Update),
        new("cluster config uuid generate", "", "", RingSettings.GenerateUuid),
        new("cluster rename", "NAME", "", RingSettings.Rename),
        new("cluster authkey corosync", "[FILE]", "", RingSettings.ChangeKey),
        new("cluster sync", "[corosync]", "", RingSettings.Sync),
        new("cluster reload corosync", "", "", RingSettings.Reload),
        new("cluster uidgid", "[add|delete [uid=USER] [gid=GROUP]]", "", RingSettings.Identities),
        new("cluster link add", "NODE=ADDRESS... [options OPTION=VALUE...]", "", ClusterLinks.Add),
        new("cluster link delete|remove", "NUMBER...", "", ClusterLinks.Delete),
        new("cluster link update", "NUMBER [NODE=ADDRESS...] [options OPTION=VALUE...]", "", ClusterLinks.Update),
        new("cluster node add", NewNode, Starting, ClusterNodes.Add),
        new("cluster node add-outside", "MEMBER " + NewNode, Starting, ClusterNodes.AddFromOutside),
        new("cluster node replace", "OLD " + NewNode, Starting, ClusterNodes.Replace),
        new("cluster node delete|remove", "NODE... [--skip-offline]", "", ClusterNodes.Remove),
        new("cluster node clear", "NODE", "", ClusterNodes.Clear),
        new("cluster node rename", "OLD NEW [--wait[=N]]", "wait", ClusterNodes.Rename),
        new("cluster node rename-corosync", "OLD NEW", "", ClusterNodes.RenameInRing),
        new("cluster report", ReportDeclarations.Usage, ReportDeclarations.Options, ClusterReport.Run),
        new("cluster run", "COMMAND [NODE...]", "", RemoteCommands.Run),
        new("cluster copy", "FILE [NODE...]", "", RemoteCommands.Copy),
        new("cluster diff", "FILE [NODE...] [--checksum]", "checksum", RemoteCommands.Compare),
        new("cluster corosync", "[NODE]", "", ClusterConfig.Raw),
        new("cluster cib", "[FILE] [scope=SCOPE | --config]", "config", ClusterCib.Get),
        new("cluster cib-push", "FILE [--wait[=N]] [diff-against=FILE | scope=SCOPE | --config]", "config wait", ClusterCib.Put),
        new("cluster cib-upgrade", "", "", ClusterCib.Upgrade),
        new("cluster edit", "[scope=SCOPE | --config]", "config", ClusterCib.Edit),
        new("cluster node add-remote", "NODE [ADDRESS] [OPTION=VALUE...] [op ...] [meta ...]", "no-default-ops wait",
            RemoteNodes.AddRemote),
        new("cluster node add-guest", "NODE RESOURCE [OPTION=VALUE...]", "wait", RemoteNodes.AddGuest),
        new("cluster node delete-remote|remove-remote", "NODE", "no-stop", RemoteNodes.DeleteRemote),
        new("cluster node delete-guest|remove-guest", "NODE", "wait", RemoteNodes.DeleteGuest),
        new("cluster node rename-cib", "OLD NEW", "dry-run", NodeRenaming.InCib),
        new("cluster verify", "[--full] [-f FILE]", "", ClusterVerify.Run),
    ];
}
