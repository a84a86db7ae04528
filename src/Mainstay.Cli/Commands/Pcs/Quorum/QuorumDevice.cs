using Mainstay.Hosts;
using Mainstay.Operations.Quorum;

namespace Mainstay.Cli.Commands.Pcs.Quorum;

/// <summary><c>quorum device ...</c>.</summary>
internal static class QuorumDevice
{
    /// <summary><c>quorum device add</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        var groups = PcsArguments.Groups(args, "model", "heuristics");
        if (PcsArguments.Single(groups, "model") is not [var model, ..] || PcsArguments.IsPair(model))
        {
            throw new UsageFailure(Message.Of("quorum-device-model-missing", "'model net' is missing"));
        }

        new QuorumDeviceSetup(session.Hosts).Add(model, Read(session, groups, model));
        return 0;
    }

    /// <summary><c>quorum device update</c>.</summary>
    public static int Update(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();

        // The update reads the file again, and warns of what is doubtful in it.
        var conf = CorosyncConf.Parse(session.Hosts.ReadRingFile(), session.Hosts.RingFile, static _ => { });
        var model = conf.Device?["model"] ?? "net";
        new QuorumDeviceSetup(session.Hosts).Update(Read(session, PcsArguments.Groups(args, "model", "heuristics"), model));
        return 0;
    }

    /// <summary><c>quorum device delete</c>.</summary>
    public static int Delete(PcsSession session, IReadOnlyList<string> args)
    {
        new QuorumDeviceSetup(session.Hosts).Delete();
        return 0;
    }

    /// <summary><c>quorum device heuristics delete</c>.</summary>
    public static int DeleteHeuristics(PcsSession session, IReadOnlyList<string> args)
    {
        new QuorumDeviceSetup(session.Hosts).DeleteHeuristics();
        return 0;
    }

    /// <summary><c>quorum device status [--full]</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        session.Out.Write(session.Peers.Local.Tool("corosync-qdevice-tool", session.Options.Has("full") ? "-sv" : "-s")
            .OrFail("Asking the quorum device"));
        return 0;
    }

    private static QuorumDeviceSettings Read(PcsSession session, List<(string Keyword, List<string> Words)> groups, string model)
    {
        var generic = PcsArguments.Pairs(groups[0].Words);
        if (generic.ContainsKey("model"))
        {
            throw CommandFailure.Of("quorum-device-model-misplaced", "Model cannot be specified in generic options");
        }

        foreach (var (keyword, _) in groups.Skip(1).Where(group => group.Words.Count == 0))
        {
            session.Emit(Report.Warning(
                "quorum-device-options-missing", $"No {keyword:keyword} options specified"));
        }

        var modelWords = PcsArguments.Single(groups, "model") ?? [];
        return new QuorumDeviceSettings
        {
            Generic = generic,
            Model = PcsArguments.Pairs(modelWords.Where((word, index) => index > 0 || word != model)),
            Heuristics = PcsArguments.Pairs(PcsArguments.Single(groups, "heuristics") ?? []),
        };
    }
}
