namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>host auth</c> and <c>cluster auth</c>: there is no way to other hosts yet (docs/adr, remote agent).</summary>
internal static class HostCommands
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("host auth", "(NODE [addr=ADDRESS[:PORT]])... [-u USER] [-p PASSWORD]", "u p token", Authenticate),
        new("host deauth", "[NODE...]", "", Forget),
    ];

    /// <summary>This host needs no authorisation, and no other can get one.</summary>
    public static int Authenticate(PcsSession session, IReadOnlyList<string> args)
    {
        var hosts = args.Where(a => !a.Contains('=', StringComparison.Ordinal)).ToList();
        if (hosts.Count > 0 && args[0].Contains('=', StringComparison.Ordinal))
        {
            throw new UsageFailure($"'{args[0]}' comes before the name of a host");
        }

        if (hosts.Count == 0 || !hosts.TrueForAll(ClusterSetup.IsThisHost))
        {
            throw new CommandFailure(
                "no host was authorised: this version of Mainstay does not control other hosts. Leave this step out: run 'cluster setup' "
                + "on one host, copy the files that it names to the others, and run 'cluster start' on each");
        }

        session.Info("This host needs no authorisation.");
        return 0;
    }

    private static int Forget(PcsSession session, IReadOnlyList<string> args)
    {
        session.Info("No host is authorised: there is nothing to remove.");
        return 0;
    }
}
