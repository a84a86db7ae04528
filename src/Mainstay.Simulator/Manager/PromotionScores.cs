using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// Agents of promotable resources say how fit their instance is: while they start, promote and demote it, and again at monitors where the
/// manager does not know.
/// </summary>
internal sealed class PromotionScores(SimCluster cluster, Prng random)
{
    private readonly Dictionary<(string Resource, uint Node), Score> _scores = [];

    /// <summary>Resources whose agents do so.</summary>
    public HashSet<string> Resources { get; } = new(StringComparer.Ordinal);

    /// <summary>An agent is at work, and says something on the way.</summary>
    public void Begun(AgentRun run)
    {
        if (!Resources.Contains(run.Action.ResourceId)) return;
        if (run.Action.Name == "monitor")
        {
            Repeat(run.Node, run.Action);
            return;
        }

        string? value = run.Action.Name switch { "start" or "demote" => "5", "promote" => "10", _ => null };
        if (value is null && run.Action.Name != "stop") return;
        var boot = run.Node.Boot;
        cluster.At(random.Between(0, Math.Max(0, run.Course.DurationMs - 1)), () =>
        {
            if (run.Node.Boot == boot && run.Node.IsPowered) SetScore(run.Node, run.Action.ResourceId, value);
        });
    }

    /// <summary>A monitor says it again where it did not arrive, or a new manager has forgotten it.</summary>
    public void Repeat(SimHost node, RunAction action)
    {
        if (!_scores.TryGetValue((action.ResourceId, node.Id), out var score) || score.Boot != node.Boot) return;

        // The attributes of a remote node can be erased while its daemon runs on.
        var mayBeLost = !score.IsKnown || score.Run != node.Run || node is SimRemoteHost;
        if (score.Value is not null && mayBeLost) SetScore(node, action.ResourceId, score.Value);

        // A stop has deleted the score and has then failed, so the instance still runs.
        if (score.Value is null && node.Agents.IsActive(action.ResourceId)) SetScore(node, action.ResourceId, "5");
    }

    private void SetScore(SimHost node, string resource, string? value)
    {
        var score = new Score(value, node.Boot, node.Run);
        _scores[(resource, node.Id)] = score;
        if (node.FindToolServer() is not { } server)
        {
            if (node is SimRemoteHost) node.Agents.Look(resource);
            return;
        }

        var change = new AttributeChange { Name = "master-" + resource, Node = node.Name, Value = value };
        server.Ask(id => new SetAttribute(id, change, DampeningMs: null), answer =>
        {
            score.IsKnown = answer is Accepted;
            if (!score.IsKnown) node.Agents.Look(resource);
        });
    }

    private sealed class Score(string? value, int boot, int run)
    {
        public string? Value { get; } = value;

        public int Boot { get; } = boot;

        public int Run { get; } = run;

        public bool IsKnown { get; set; }
    }
}
