using Mainstay.Operations.Cluster;
using Mainstay.Operations.Failover;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>The words of <c>cluster setup</c>.</summary>
internal static class SetupSyntax
{
    /// <summary>Reads the words after <c>cluster setup</c>.</summary>
    /// <param name="session">The session; <c>--name</c> is the older way to give the name.</param>
    /// <param name="args">The words.</param>
    /// <exception cref="CommandFailure">Something is wrong: all problems at once.</exception>
    public static SetupPlan Parse(PcsSession session, IReadOnlyList<string> args)
    {
        var groups = PcsArguments.Groups(args, ["link", .. SetupPlan.GroupNames]);
        var words = groups[0].Words;
        var name = session.Options["name"];
        if (name is null)
        {
            if (words.Count == 0)
            {
                throw new UsageFailure();
            }

            name = words[0];
            words = words[1..];
        }

        var transportWords = PcsArguments.Single(groups, "transport");
        var plan = new SetupPlan(name, transportWords is [var transport, ..] && !transport.Contains('=', StringComparison.Ordinal)
            ? transport : "knet");
        var problems = new List<Report>();
        ReadNodes(plan, words, problems);
        plan.FillAddresses(session.Hosts);
        foreach (var group in SetupPlan.GroupNames)
        {
            var given = PcsArguments.Single(groups, group) ?? [];
            var namesTransport = group == "transport" && given.Count > 0 && !PcsArguments.IsPair(given[0]);
            plan.Groups[group] = PcsArguments.Pairs(namesTransport ? given.Skip(1) : given);
        }

        plan.Links.AddRange(groups.Where(group => group.Keyword == "link").Select(group => PcsArguments.Pairs(group.Words)));
        if (session.Options["failover-goal"] is { } goal) plan.Goal = FailoverGoal.ForSetup(FailoverGoal.Parse(goal));
        problems.AddRange(plan.Check());
        return problems.Count > 0 ? throw new CommandFailure(problems) : plan;
    }

    private static void ReadNodes(SetupPlan plan, List<string> words, List<Report> problems)
    {
        foreach (var word in words)
        {
            var equals = word.IndexOf('=', StringComparison.Ordinal);
            if (equals < 0)
            {
                plan.Nodes.Add((word, []));
            }
            else if (plan.Nodes.Count == 0)
            {
                problems.Add(Report.Error(
                    "setup-option-before-node", $"'{word:word}' comes before the name of a node"));
            }
            else if (word[..equals] == "addr" && equals + 1 < word.Length)
            {
                plan.Nodes[^1].Addresses.Add(word[(equals + 1)..]);
            }
            else
            {
                problems.Add(Report.Error(
                    "setup-node-option-unknown",
                    $"invalid node option '{word[..equals]:option}' for node '{plan.Nodes[^1].Name:node}', allowed "
                    + $"option is: 'addr'",
                    ReportCategory.OptionUnknown));
            }
        }
    }
}
