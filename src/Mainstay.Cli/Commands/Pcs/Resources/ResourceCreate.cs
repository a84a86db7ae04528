using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource create</c> and <c>stonith create</c>.</summary>
internal static class ResourceCreate
{
    private static readonly string[] s_keywords = ["op", "meta", "clone", "promotable", "bundle", "group"];

    /// <summary><c>resource create ID AGENT ...</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2)
        {
            throw new UsageFailure();
        }

        var agent = AgentResolver.ResolveResource(session.Agents, args[1], out var assumed);
        if (agent.Standard == AgentStandard.Stonith)
        {
            throw CommandFailure.Of(
                "create-is-for-resources", "fence devices are made with 'stonith create', not 'resource create'");
        }

        if (assumed is not null)
        {
            session.Emit(Report.Info("agent-name-assumed",
                $"Assumed agent name '{agent:agent}' (deduced from '{args[1]:typed}')"));
        }

        var words = new CreateWords(session, args.Skip(2), isFenceDevice: false);
        CheckRemote(session, agent, words);
        var primitive = Build(session, args[0], agent, words);
        RemoteNodeEdits.CheckNew(session, primitive);
        Place(session, primitive, words);
        ValidationByAgent.Check(session, primitive);
        session.Push();
        AwaitedState.CheckNew(session, primitive);
        return 0;
    }

    /// <summary><c>stonith create ID TYPE ...</c>.</summary>
    public static int RunFence(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2)
        {
            throw new UsageFailure();
        }

        var type = args[1].StartsWith("stonith:", StringComparison.Ordinal) ? args[1]["stonith:".Length..] : args[1];
        if (type.Contains(':', StringComparison.Ordinal))
        {
            throw CommandFailure.Of(
                "fence-agent-name-invalid", $"Invalid stonith agent name '{type:agent}': it cannot contain ':'");
        }

        var agent = new AgentId(AgentStandard.Stonith, "", type);
        var words = new CreateWords(session, args.Skip(2), isFenceDevice: true);
        var primitive = Build(session, args[0], agent, words);
        Place(session, primitive, words);
        ValidationByAgent.Check(session, primitive);
        session.Push();
        AwaitedState.CheckNew(session, primitive);
        return 0;
    }

    /// <summary>A primitive that stands nowhere yet, from parameters, operations and meta attributes.</summary>
    public static XElement Primitive(PcsSession session, string id, AgentId agent, IEnumerable<string> words) =>
        Build(session, id, agent, new CreateWords(session, words, isFenceDevice: true));

    /// <summary>The agent's description. A unit on a host without systemd gets the one that all units have.</summary>
    private static AgentMetadata? Metadata(PcsSession session, AgentId agent)
    {
        if (session.Host.Describe(agent) is { } metadata) return metadata;
        var isUnchecked = agent.Standard == AgentStandard.Systemd && !session.Host.HasSystemd;
        if (isUnchecked && !session.Options.Force) return SystemdDefaults.Describe(agent.Type);
        return null;
    }

    private static void CheckRemote(PcsSession session, AgentId agent, CreateWords words)
    {
        // A running cluster refuses them itself, and says what to do instead.
        if (session.IsLive)
        {
            return;
        }

        if (agent is { Standard: AgentStandard.Ocf, Provider: "pacemaker", Type: "remote" })
        {
            session.Overridable(Report.Error(
                "create-is-not-for-remote",
                "this command is not sufficient for creating a remote connection, use 'mainstay cluster node "
                + "add-remote'"));
        }

        if (words.Meta.ContainsKey("remote-node"))
        {
            session.Overridable(Report.Error(
                "create-is-not-for-guest",
                "this command is not sufficient for creating a guest node, use 'mainstay cluster node add-guest'"));
        }
    }

    private static XElement Build(PcsSession session, string id, AgentId agent, CreateWords words)
    {
        ResourceEdits.ReserveId(session, id, agent);

        // An empty value removes a parameter, so it never reaches the draft.
        session.Judge(
            words.Attributes.Where(pair => pair.Value.Length == 0).Select(pair => ParameterChecks.Empty(id, pair.Key)));
        var metadata = Metadata(session, agent);
        var given = words.Operations.ConvertAll(operation => operation.Check(session));
        var isMonitorOnly = agent.Standard == AgentStandard.Stonith || session.Options.Has("no-default-ops");
        var operations = AdvisedOperations.Complete(given, metadata, isMonitorOnly, session);
        return new NewPrimitive(id, agent, words.Attributes, words.Meta, operations).Write(session.Ids);
    }

    private static void Place(PcsSession session, XElement primitive, CreateWords words)
    {
        var resource = words.Clone is { } clone ? CloneEdits.Wrap(session, primitive, clone) : primitive;
        if (session.Options.Has("disabled")) ResourceStateEdits.Disable(session, resource);
        if (words.Bundle is { } bundle)
        {
            BundleEdits.Insert(session, bundle, resource);
        }
        else if (words.Group is { } group)
        {
            GroupEdits.Insert(session, group, [resource], MemberPosition.Of(words.Before, words.After));
        }
        else
        {
            ResourceEdits.Add(session, resource);
        }
    }

    /// <summary>The words after the agent's name, taken apart.</summary>
    private sealed class CreateWords
    {
        public CreateWords(PcsSession session, IEnumerable<string> words, bool isFenceDevice)
        {
            var groups = PcsArguments.Groups(words, isFenceDevice ? ["op", "meta"] : s_keywords);
            Attributes = PcsArguments.Pairs(groups[0].Words);
            Operations = [.. groups.Where(g => g.Keyword == "op").SelectMany(g => GivenOperation.Parse(g.Words))];
            var cloneIndex = groups.FindIndex(g => g.Keyword is "clone" or "promotable");
            var isLate = groups.Index().Where(g => g.Item.Keyword == "meta")
                .ToLookup(g => cloneIndex >= 0 && g.Index > cloneIndex, g => g.Item.Words);
            var early = isLate[false].SelectMany(pairs => pairs);
            var late = isLate[true].SelectMany(pairs => pairs);
            var isFuture = session.Options.Has("future");
            if (isLate.Contains(true) && !isFuture)
            {
                session.Deprecated(Message.Of(
                    "meta-after-clone-deprecated",
                    "Configuring meta attributes of the base resource after 'clone' or 'promotable' is "
                    + "deprecated; put 'meta' before it, or use --future to set meta attributes of the clone"));
            }

            Meta = PcsArguments.Pairs(isFuture ? early : early.Concat(late));
            var cloneMeta = PcsArguments.Pairs(isFuture ? late : []);
            Clone = ParseClone(groups, cloneMeta);
            ResourceClones.CheckKeyword(session, cloneMeta, Clone is { IsPromotable: true });
            if (PcsArguments.Single(groups, "bundle") is { } bundle)
            {
                if (bundle.Count != 1) throw CommandFailure.Of(
                    "bundle-count-invalid", "you have to specify exactly one bundle");
                Bundle = bundle[0];
            }

            ParseGroup(session, groups);
            if (new object?[] { Clone, Bundle, Group }.Count(o => o is not null) > 1)
            {
                throw CommandFailure.Of(
                    "containers-exclusive", "you can specify only one of clone, promotable, bundle or --group");
            }
        }

        public Dictionary<string, string> Attributes { get; }

        public List<GivenOperation> Operations { get; }

        public Dictionary<string, string> Meta { get; }

        public NewClone? Clone { get; }

        public string? Bundle { get; }

        public string? Group { get; private set; }

        public string? Before { get; private set; }

        public string? After { get; private set; }

        private static NewClone? ParseClone(
            List<(string Keyword, List<string> Words)> groups,
            Dictionary<string, string> meta)
        {
            var found = groups.Where(g => g.Keyword is "clone" or "promotable").ToList();
            if (found.Count == 0)
            {
                return null;
            }

            if (found.Count > 1)
            {
                throw CommandFailure.Of(
                    "clone-keyword-repeated", "only one of 'clone' and 'promotable' can be used, and once");
            }

            var words = found[0].Words;
            var hasId = words.Count > 0 && !words[0].Contains('=', StringComparison.Ordinal);
            foreach (var (name, value) in PcsArguments.Pairs(words.Skip(hasId ? 1 : 0)))
            {
                meta[name] = value;
            }

            return new NewClone(hasId ? words[0] : null, meta, found[0].Keyword == "promotable");
        }

        private void ParseGroup(PcsSession session, List<(string Keyword, List<string> Words)> groups)
        {
            Group = session.Options["group"];
            Before = session.Options["before"];
            After = session.Options["after"];
            if (PcsArguments.Single(groups, "group") is { } words)
            {
                (Group, Before, After) = words switch
                {
                    [var id] => (id, (string?)null, (string?)null),
                    [var id, "before", var member] => (id, member, null),
                    [var id, "after", var member] => (id, null, member),
                    _ => throw CommandFailure.Of(
                        "group-words-invalid", "write 'group GROUP [before RESOURCE | after RESOURCE]'"),
                };
            }

            if (Group is null && (Before ?? After) is not null)
            {
                throw CommandFailure.Of(
                    "position-needs-group", "you cannot specify --before or --after without specifying --group");
            }

            if (Before is not null && After is not null)
            {
                throw CommandFailure.Of("positions-exclusive", "Only one of --after, --before can be used");
            }
        }
    }
}
