using Mainstay.Cli.Commands.Pcs.Quorum;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the quorum commands.</summary>
internal static class QuorumDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("quorum", "[config]", "", QuorumCommands.Config, IsGroup: true),
        new("quorum config", "", "", QuorumCommands.Config),
        new("quorum status", "", "output-format", QuorumStatus.Run),
        new("quorum expected-votes", "VOTES", "", QuorumStatus.ExpectedVotes),
        new("quorum update", "[auto_tie_breaker=0|1] [last_man_standing=0|1] [last_man_standing_window=MS] [wait_for_all=0|1]", "", QuorumCommands.Update),
        new("quorum device add",
            "[timeout=MS] [sync_timeout=MS] model net host=HOST algorithm=ffsplit|lms [OPTION=VALUE...] [heuristics OPTION=VALUE...]", "",
            QuorumDevice.Add),
        new("quorum device update", "[timeout=MS] [sync_timeout=MS] [model OPTION=VALUE...] [heuristics OPTION=VALUE...]", "",
            QuorumDevice.Update),
        new("quorum device delete|remove", "", "", QuorumDevice.Delete),
        new("quorum device heuristics delete|remove", "", "", QuorumDevice.DeleteHeuristics),
        new("quorum device status", "[--full]", "", QuorumDevice.Status),
        new("quorum unblock", "[--yes]", "", QuorumStatus.Unblock),
    ];
}
