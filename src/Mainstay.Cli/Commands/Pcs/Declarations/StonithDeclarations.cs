using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Fence devices.</summary>
internal static class StonithDeclarations
{
    private static PcsCommand Default => new("stonith", "[status]", ResourceStatusCommand.RunFence)
    {
        Summary = "Show the state of the fence devices",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `stonith status`. Shows on which node each device is monitored, and then the
            fencing levels. A started device answers, but only `stonith test` shows whether it knows the nodes.
            """,
        Options = [HideInactive],
        Examples = [new("stonith")],
    };

    private static PcsCommand ShowStatus => new(
        "stonith status",
        "[DEVICE] [node=NODE] [--hide-inactive]",
        ResourceStatusCommand.RunFence)
    {
        Summary = "Show the state of the fence devices",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows on which node each device is monitored, and then the fencing levels. A started device answers, but
            only `stonith test` shows whether it knows the nodes.
            """,
        Options = [HideInactive],
        Examples = [new("stonith status")],
    };

    private static PcsCommand Config => new(
        "stonith config",
        "[DEVICE...] [--output-format text|cmd|json]",
        ResourceConfig.RunFence)
    {
        Summary = "Show the configuration of the fence devices",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the named devices, or all devices and the fencing levels. The output includes passwords that are
            stored in the configuration.
            """,
        Options = [OutputFormat, ShowSecrets],
        Examples = [new("stonith config ipmi1")],
    };

    private static PcsCommand List => new("stonith list", "[FILTER] [--nodesc]", AgentListing.FenceList)
    {
        Summary = "List the fence agents on this host",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the agents whose name contains FILTER, or all, each with a short description.
            """,
        Options = [NoDescriptions],
        Examples = [new("stonith list ipmi")],
    };

    private static PcsCommand Describe => new("stonith describe", "AGENT [--full]", AgentListing.FenceDescribe)
    {
        Summary = "Show the parameters of a fence agent",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Runs the agent on this host to get its parameters. It also lists those that the cluster reads itself, such
            as `pcmk_host_map`.
            """,
        Options = [Flag("full", "Also show advanced and deprecated parameters.")],
        Examples = [new("stonith describe fence_ipmilan")],
    };

    private static PcsCommand Create => new(
        "stonith create",
        "ID AGENT [OPTION=VALUE]... [op ACTION OPTION=VALUE...]... [meta NAME=VALUE...] [--disabled] "
            + "[--no-default-ops] [--wait[=N]]",
        ResourceCreate.RunFence)
    {
        Summary = "Create a fence device",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The cluster uses a fence device to switch off a node that it has lost, before it starts that node's services
            elsewhere. `stonith describe` lists the parameters of AGENT.

            `pcmk_host_list` names the nodes that the device can switch. `pcmk_host_map` also gives the plug of each, as
            in `node1:1;node2:2`. A wrong address or plug switches the wrong machine, while the lost node goes on
            writing. Check the device with `stonith test`.
            """,
        Options =
        [
            Disabled,
            Flag("no-default-ops", "Has no effect: a fence device gets only a monitor anyway."),
            AgentValidation,
            Valued("group", "ID", "Put the device into this group, as older versions of pcs allowed."),
            Valued("before", "ID", "With --group, put the device before this member."),
            Valued("after", "ID", "With --group, put the device after this member."),
            Wait,
            DryRun,
            Flag("force", "Accept an agent that is not installed here, and unknown or missing parameters."),
        ],
        Examples =
        [
            new(
                "stonith create ipmi3 fence_ipmilan ip=192.0.2.103 username=admin password=secret "
                    + "pcmk_host_list=node3"),
        ],
    };

    private static PcsCommand Update => new(
        "stonith update",
        "ID [OPTION=VALUE]... [op ACTION OPTION=VALUE...]... [meta NAME=VALUE...]",
        ResourceUpdate.Run)
    {
        Summary = "Change a fence device",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            An empty value removes a parameter or a meta attribute. `op` replaces the operation of that name as a whole.
            Check the device afterwards with `stonith test`.
            """,
        Options =
        [
            AgentValidation,
            Wait,
            DryRun,
            Flag("force", "Accept unknown parameters, and the removal of required ones."),
        ],
        Examples =
        [
            new(
                "stonith update ipmi1 pcmk_delay_base=5s",
                "Delay fencing by this device, so that two nodes do not fence each other at once"),
        ],
    };

    private static PcsCommand Delete => new("stonith delete|remove", "ID...", ResourceDelete.RunFence)
    {
        Summary = "Stop and delete fence devices",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.DeletesResources,
        Crm = new("configure delete", OperandsMax: CrmEquivalent.Many) { Before = "resource stop" },
        Description = """
            Also removes the devices from fencing levels and constraints. The command refuses to take away the last
            means of fencing, because the cluster could then not recover from the loss of a node.
            """,
        Options = [NoStop, Wait, DryRun, Flag("force", "Delete at once, and even the last means of fencing.")],
        Examples = [new("stonith delete pdu")],
    };

    private static PcsCommand Enable => new("stonith enable", "ID...", ResourceState.Enable)
    {
        Summary = "Let the cluster use fence devices again",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Removes the meta attribute `target-role` from the devices.
            """,
        Options = [Wait, DryRun],
        Examples = [new("stonith enable ipmi1")],
    };

    private static PcsCommand Disable => new("stonith disable", "ID...", ResourceState.Disable)
    {
        Summary = "Stop the cluster from using fence devices",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Sets `target-role=Stopped`. If a node that only these devices can fence is lost, its services are not
            recovered. The command refuses to take away the last means of fencing.
            """,
        Options = [Wait, DryRun, Flag("force", "Disable even the last means of fencing.")],
        Examples = [new("stonith disable pdu")],
    };

    private static PcsCommand Description => new("stonith description", "ID [TEXT]", CibCommands.Description)
    {
        Summary = "Show or set the description of a fence device",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Without TEXT, the command prints the description. An empty TEXT removes it.
            """,
        Options = [DryRun],
        Examples = [new("stonith description pdu \"Power strip in rack A\"")],
    };

    private static PcsCommand UpdateScsiDevices => new(
        "stonith update-scsi-devices",
        "ID (set DISK... | [add DISK...] [delete DISK...])",
        ScsiDisksCommand.Run)
    {
        Summary = "Change the disks of a SCSI fence device without restarting services",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Plan = ScsiDisksCommand.Plan,
        Description = """
            The device must be of the type `fence_scsi` or `fence_mpath`. The command waits until the cluster has
            registered every online node with the disks. The services are unmanaged for that time. If a node cannot be
            registered, the command rolls the change back. `remove` is another word for `delete`.
            """,
        Options = [DryRun],
        Examples = [new("stonith update-scsi-devices scsi add /dev/disk/by-id/scsi-data2")],
    };

    private static PcsCommand Meta => new("stonith meta", "ID NAME=VALUE...", ResourceUpdate.Meta)
    {
        Summary = "Set meta attributes of a fence device",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            An empty value removes an attribute. A device that fences by cutting off storage needs `provides=unfencing`,
            so that a node gets its access back before it runs resources.
            """,
        Options = [Wait, DryRun],
        Examples = [new("stonith meta pdu failure-timeout=10min")],
    };

    private static PcsCommand OpAdd => new("stonith op add", "ID ACTION OPTION=VALUE...", ResourceOperations.Add)
    {
        Summary = "Add an operation to a fence device",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Works like `resource op add`. The timeouts of fencing itself are parameters of the device, such as
            `pcmk_reboot_timeout`.
            """,
        Options = [Wait, DryRun],
        Examples = [new("stonith op add ipmi1 start timeout=60s")],
    };

    private static PcsCommand OpDelete => new(
        "stonith op delete|remove",
        "ID ACTION [OPTION=VALUE...] | OPERATION-ID",
        ResourceOperations.Delete)
    {
        Summary = "Remove operations from a fence device",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Removes all operations of ACTION that have the given options, or the operation with that id. Without a
            monitor, you learn of a broken device only when fencing fails.
            """,
        Options = [Wait, DryRun],
        Examples = [new("stonith op delete ipmi1 monitor")],
    };

    private static PcsCommand Cleanup => new("stonith cleanup", "[ID] [node=NODE]", ResourceUpkeep.Cleanup)
    {
        Summary = "Forget the failures of fence devices",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ClearsFailures,
        Description = """
            Works like `resource cleanup`, so without ID it cleans up all resources, not only fence devices. To forget
            failed fencing, use `stonith history cleanup`.
            """,
        Options = [OnlyNamed, Wait],
        Examples = [new("stonith cleanup ipmi1")],
    };

    private static PcsCommand Refresh => new("stonith refresh", "[ID] [node=NODE]", ResourceUpkeep.Refresh)
    {
        Summary = "Make the cluster detect the state of fence devices again",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ClearsFailures,
        Description = """
            Works like `resource refresh`, so without ID it refreshes all resources, not only fence devices.
            """,
        Options = [OnlyNamed, Wait],
        Examples = [new("stonith refresh ipmi1")],
    };

    private static PcsCommand Failcount => new(
        "stonith failcount",
        "[show [ID] [node=NODE]] [--full]",
        ResourceUpkeep.FailCount)
    {
        Summary = "Show how often fence devices have failed",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Works like `resource failcount`, so without ID it shows all resources. It counts failed starts and monitors;
            `stonith history` shows failed fencing.
            """,
        Options = [Flag("full", "Show the count of each operation.")],
        Examples = [new("stonith failcount show ipmi1")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, ShowStatus, Config, List, Describe, Create, Update, Delete, Enable, Disable, Description,
        UpdateScsiDevices, Meta, OpAdd, OpDelete, Cleanup, Refresh, Failcount,
    ];
}
