using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>cluster run</c>, <c>copy</c> and <c>diff</c>.</summary>
internal static class RemoteCommands
{
    /// <summary><c>cluster run COMMAND [NODE...]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        HostShellText.PrintRun(session.Context, new HostShell(session.Hosts).Run(args[0], [.. args.Skip(1)]));
        return 0;
    }

    /// <summary><c>cluster copy FILE [NODE...]</c>.</summary>
    public static int Copy(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        HostShellText.PrintCopy(session.Context, new HostShell(session.Hosts).Copy(args[0], [.. args.Skip(1)]));
        return 0;
    }

    /// <summary><c>cluster diff FILE [NODE...]</c>.</summary>
    public static int Compare(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        var files = new HostShell(session.Hosts).ReadForComparison(args[0], [.. args.Skip(1)]);
        HostShellText.PrintComparison(session.Context, files, session.Options.Has("checksum"));
        return 0;
    }
}
