using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Finding problems between hosts.</summary>
internal static class DoctorDeclarations
{
    private static PcsCommand Default => new(
        "doctor",
        "[(NODE [addr=ADDRESS]...)...] [--output-format text|json]",
        Doctor.Run)
    {
        Summary = "Find problems between the hosts",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            To check a running cluster, use `mainstay health`. This command is for hosts on which it does not run.

            Checks names, addresses, firewalls, logins, certificates, clocks, versions and disks. In a cluster, it also
            compares the members' corosync.conf and keys, and checks the ring, the quorum device and self-fencing. If
            the cluster runs here, it adds the findings of `mainstay health` about links, fencing, agents and daemons.

            Without arguments, it checks the members of this cluster, or all known hosts if there is no cluster. The
            exit status is 1 if it finds a problem.
            """,
        Options = [TextOrJson],
        Examples = [new("doctor"), new("doctor node1 node2 node3", "Check hosts before you set up a cluster")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Default];
}
