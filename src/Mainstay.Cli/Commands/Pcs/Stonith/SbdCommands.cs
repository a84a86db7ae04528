using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Fencing;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith sbd ...</c>.</summary>
internal static class SbdCommands
{
    /// <summary>The timeouts that a device is formatted with.</summary>
    public static string[] Timeouts => SbdProgram.Timeouts;

    /// <summary>Reads <c>watchdog=</c> and <c>device=</c>.</summary>
    public static SbdHardware ReadHardware(PcsSession session, List<KeyValuePair<string, string>> pairs)
    {
        var values = pairs.ToLookup(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);
        return new SbdHardware([.. values["watchdog"]], [.. values["device"]])
        {
            ChecksWatchdog = !session.Options.Has("no-watchdog-validation"),
        };
    }

    /// <summary><c>stonith sbd enable</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> args)
    {
        var hardware = ReadHardware(session, PcsArguments.PairList(args));
        var options = PcsArguments.Pairs(args.Where(word => word.Split('=')[0] is not ("watchdog" or "device")));
        new SbdSetup(session.Hosts).Enable(hardware, options);
        return 0;
    }

    /// <summary><c>stonith sbd disable</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> args)
    {
        session.RefuseFileOption();
        new SbdSetup(session.Hosts).Disable();
        return 0;
    }

    /// <summary><c>stonith sbd device message</c>.</summary>
    public static int SendMessage(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var device, var node, "test" or "reset" or "off" or "crashdump" or "exit" or "clear"])
        {
            throw new UsageFailure();
        }

        return Write(session, SbdProgram.SendMessage(device, node, args[2]));
    }

    /// <summary><c>stonith sbd watchdog list</c>.</summary>
    public static int ListWatchdogs(PcsSession session, IReadOnlyList<string> args) =>
        Write(session, SbdProgram.ListWatchdogs());

    /// <summary><c>stonith sbd status</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        SbdText.PrintStatus(session.Context, new SbdInspection(session.Hosts), session.Options.Has("full"));
        return 0;
    }

    /// <summary><c>stonith sbd config</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args) =>
        Write(session, SbdText.Settings(new SbdInspection(session.Hosts).ReadSettings()));

    /// <summary><c>stonith sbd device setup</c>.</summary>
    public static int Format(PcsSession session, IReadOnlyList<string> args)
    {
        session.Hosts.RefuseDuringRoutine();
        var disks = PcsArguments.PairList(args).Where(pair => pair.Key == "device").Select(pair => pair.Value).ToList();
        if (disks.Count == 0) throw new UsageFailure(Message.Of("sbd-device-missing", "No device defined"));

        var times = PcsArguments.Pairs(args.Where(word => !word.StartsWith("device=", StringComparison.Ordinal)));
        var findings = new Findings(session);
        findings.Check("device", times, ValueRule.Table((string.Join(' ', Timeouts), ValueRule.Count)));
        findings.StopIfAny();
        Confirmation.Require(session, Message.Of(
            "sbd-overwrite-confirmation",
            $"All current content on {OptionNames.Quoted(disks):devices} will be overwritten"));
        return Write(session, SbdProgram.Format(disks, times));
    }

    /// <summary><c>stonith sbd watchdog test</c>.</summary>
    public static int TestWatchdog(PcsSession session, IReadOnlyList<string> args)
    {
        session.Hosts.RefuseDuringRoutine();
        if (args.Count > 1) throw new UsageFailure();
        Confirmation.Require(session, Message.Of(
            "sbd-reset-confirmation", "This host will be reset at once, without stopping anything"));
        return Write(session, SbdProgram.TestWatchdog(args is [var device] ? device : null));
    }

    private static int Write(PcsSession session, string text)
    {
        session.Out.Write(text);
        return 0;
    }
}
