using static Mainstay.Operations.Takeover.TakeoverFinding;

namespace Mainstay.Operations.Takeover;

/// <summary>Decides how the ring daemons are changed, and finds what would keep the new ones from forming a ring.</summary>
/// <param name="nodes">The facts of the nodes that have answered.</param>
/// <param name="members">The names that the CIB has for the node ids.</param>
/// <param name="findings">Receives what is found.</param>
internal sealed class TakeoverRingRules(
    IReadOnlyDictionary<string, RunningRing> nodes, IReadOnlyDictionary<uint, string> members, List<TakeoverFinding> findings)
{
    private const int KeySizeMin = 128;

    private RunningRing First => nodes.Values.First();

    public RingPlan Plan(ClusterStack target)
    {
        if (nodes.Count == 0) return new RingPlan(RingSwitch.OneByOne);
        var isForward = target == ClusterStack.Mainstay;
        foreach (var (node, facts) in nodes)
        {
            if (isForward) Add(node, VersionFindings(facts));
            var conf = isForward && HasCorosync2(facts) ? Corosync2Conversion.WithLinkNumbers(facts.Conf) : facts.Conf;
            Add(node, facts.Map.CompareWith(conf));
        }

        if (nodes.Values.Select(facts => facts.Corosync?.Major).OfType<int>().Distinct().Skip(1).Any())
        {
            findings.Add(Problem(Message.Of(
                "takeover-corosync-mixed", "the nodes have different major versions of Corosync: give them the same package sources")));
        }

        if (!HasCorosync2(First)) return PlanWithSameFile();
        return isForward ? PlanConversion() : PlanReturn();
    }

    private static bool HasCorosync2(RunningRing facts) => facts.Corosync?.Major == 2;

    private static bool HasInlineKey(CorosyncConf conf) =>
        conf.Find("totem") is { } totem && totem["key"] is not null && totem["keyfile"] is null;

    private static IEnumerable<TakeoverFinding> VersionFindings(RunningRing facts)
    {
        if (facts.Corosync is not { Major: 2 or 3 } running)
        {
            yield return Unknown(Message.Of(
                "takeover-corosync-unknown", "the running Corosync does not say that it has version 2 or 3: see 'corosync -v'"));
        }
        else if (facts.InstalledCorosync is { } installed && installed.Major != running.Major)
        {
            yield return Problem(Message.Of(
                "takeover-corosync-replaced",
                $"Corosync {running:running} runs, but {installed:installed} is installed, so the change could not be reversed: "
                + $"finish the upgrade of Corosync first"));
        }
    }

    // Other settings may have changed since the takeover, but the nodes and their votes must be the same.
    private static bool HaveSameMembership(CorosyncConf one, CorosyncConf other) =>
        SortedLines(one, "nodelist").SequenceEqual(SortedLines(other, "nodelist"), StringComparer.Ordinal)
        && SortedLines(one, "quorum").SequenceEqual(SortedLines(other, "quorum"), StringComparer.Ordinal);

    private static IEnumerable<string> SortedLines(CorosyncConf conf, string section) =>
        (conf.Find(section)?.Print() ?? "").Split('\n').Order(StringComparer.Ordinal);

    private RingPlan PlanWithSameFile()
    {
        foreach (var node in nodes.Keys.Except(First.Conf.NodeNames, StringComparer.Ordinal))
        {
            Add(node, Problem(Message.Of("takeover-node-unnamed", "corosync.conf does not name this node: add its name to the nodelist")));
        }

        var totem = First.Conf.Find("totem");
        var usesKey = totem?["crypto_hash"] is { } hash ? hash != "none" : totem?["secauth"] == "on";
        if (!usesKey || HasInlineKey(First.Conf)) return new RingPlan(RingSwitch.OneByOne);
        CheckKeyFiles();
        return new RingPlan(nodes.Values.Any(facts => facts.IsKeyNewer) ? RingSwitch.Together : RingSwitch.OneByOne);
    }

    // No daemon tells its key, and the time of a file proves nothing. A ring that starts anew only needs equal files.
    private void CheckKeyFiles()
    {
        foreach (var (node, facts) in nodes)
        {
            if (facts.KeyDigest is null || facts.KeyDigest != First.KeyDigest)
            {
                Add(node, Problem(Message.Of(
                    "takeover-key-differs",
                    $"the ring's key file is missing, or differs from that of {nodes.Keys.First():node}: give all nodes the same file")));
            }
            else if (facts.IsKeyNewer)
            {
                Add(node, Note(Message.Of(
                    "takeover-key-newer",
                    "the key file has changed since the ring daemon started, so the running ring may have another key. "
                    + "The takeover therefore stops all ring daemons before it starts the first new one")));
            }
        }
    }

    private RingPlan PlanConversion()
    {
        var conversions = nodes.Values.Select(facts => new Corosync2Conversion(facts.Conf, facts.Map, members)).ToList();
        var obstacles = conversions.Select(conversion => conversion.FindObstacle()).OfType<Message>().ToList();
        findings.AddRange(obstacles.Select(Problem));
        if (obstacles.Count > 0) return new RingPlan(RingSwitch.Converted);

        RequireSameSettings(conversions, TakeoverFiles.RingConf);
        var conf = conversions[0].Convert();
        var totem = conf.Require("totem");
        findings.Add(Note(Message.Of(
            "takeover-old-corosync",
            $"Mainstay cannot join the ring of Corosync {First.Corosync:version}, so the takeover changes all ring daemons together. "
            + $"It converts corosync.conf to the transport {totem["transport"]:transport}, "
            + $"and keeps the old file as {TakeoverFiles.KeptConf:file}")));

        var usesKey = conversions[0].UsesKey;
        if (usesKey && !HasInlineKey(First.Conf)) CheckKeyFiles();
        var needsNewKey = usesKey && (HasInlineKey(First.Conf) || First.KeySize < KeySizeMin);
        if (needsNewKey)
        {
            totem.Set("keyfile", value: null);
            findings.Add(Note(Message.Of(
                "takeover-new-key",
                $"the ring's key is too short or stands in corosync.conf, so all nodes get a new key in {TakeoverFiles.RingKey:file}")));
        }

        return new RingPlan(RingSwitch.Converted) { ConvertedConf = conf.Print(), NeedsNewKey = needsNewKey };
    }

    private RingPlan PlanReturn()
    {
        var unfit = nodes.Where(node => !KeptFileFits(node.Value)).ToList();
        foreach (var (node, facts) in unfit)
        {
            Add(node, Problem(Message.Of(
                "takeover-kept-conf",
                $"Corosync {facts.Corosync:version} would be installed, and needs its own configuration: "
                + $"write {TakeoverFiles.KeptConf:file} for it, with the sections nodelist and quorum of today's corosync.conf")));
        }

        if (unfit.Count > 0) return new RingPlan(RingSwitch.Converted);
        var conversions = nodes.Values.Select(facts => new Corosync2Conversion(facts.KeptConf!, facts.Map, members)).ToList();
        RequireSameSettings(conversions, TakeoverFiles.KeptConf);
        if (conversions[0].UsesKey && !HasInlineKey(First.KeptConf!)) CheckKeyFiles();
        findings.Add(Note(Message.Of(
            "takeover-old-corosync-returns",
            $"Corosync {First.Corosync:version} cannot join Mainstay's ring, so the takeover changes all ring daemons together. "
            + $"It replaces corosync.conf with {TakeoverFiles.KeptConf:file}")));
        return new RingPlan(RingSwitch.Converted);
    }

    // The files of Corosync 2 may differ in a node's own id and address, so their conversions are compared.
    private void RequireSameSettings(List<Corosync2Conversion> conversions, string file)
    {
        var first = conversions[0].Convert().Print();
        foreach (var (node, _) in nodes.Keys.Zip(conversions).Where(pair => pair.Second.Convert().Print() != first))
        {
            Add(node, Problem(Message.Of(
                "takeover-old-conf-differs", $"{file:file} has other settings than on {nodes.Keys.First():node}: make the files equal")));
        }
    }

    private bool KeptFileFits(RunningRing facts)
    {
        if (facts.KeptConf is not { } kept) return false;
        var conversion = new Corosync2Conversion(kept, facts.Map, members);
        if (conversion.FindObstacle() is not null) return false;
        return HaveSameMembership(kept, facts.Conf) || HaveSameMembership(conversion.Convert(), facts.Conf);
    }

    private void Add(string node, params IEnumerable<TakeoverFinding> found) =>
        findings.AddRange(found.Select(finding => finding with { Node = node }));
}
