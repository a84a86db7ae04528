using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster link add|delete|update</c>, while the ring runs.</summary>
internal static class ClusterLinks
{
    /// <summary><c>cluster link add NODE=ADDRESS... [options OPTION=VALUE...]</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        var (addresses, options) = args.Count > 0 ? Read(args) : throw new UsageFailure();
        var change = new RingChange(session);
        if (!SetupOptions.IsKnet(change.Conf))
        {
            throw CommandFailure.Of("links-need-knet", "Only transport knet has more than one link");
        }

        var wanted = PcsArguments.Pairs(options).GetValueOrDefault("linknumber");
        var free = Enumerable.Range(0, CorosyncConf.LinksMax).Except(Numbers(change.Conf)).ToList();
        if (free.FindAll(number => wanted is null || wanted == $"{number}") is not [var link, ..])
        {
            throw free.Count == 0
                ? CommandFailure.Of("links-too-many", "At most 8 links are possible")
                : CommandFailure.Of(
                    "link-number-taken",
                    $"'{wanted:link}' is not a free link number, use {string.Join(", ", free):free}");
        }

        Set(change.Conf, link, addresses, options);
        Check(session, change, change.Conf, link);
        return change.Commit();
    }

    /// <summary><c>cluster link delete NUMBER...</c>.</summary>
    public static int Delete(PcsSession session, IReadOnlyList<string> args)
    {
        var change = args.Count > 0 ? new RingChange(session) : throw new UsageFailure();
        Remove(session, change, [.. args.Select(word => Existing(change.Conf, word))]);
        return change.Commit();
    }

    /// <summary><c>cluster link update NUMBER [NODE=ADDRESS...] [options OPTION=VALUE...]</c>.</summary>
    public static int Update(PcsSession session, IReadOnlyList<string> args)
    {
        var (addresses, options) = args.Count > 1 ? Read(args.Skip(1)) : throw new UsageFailure();
        var change = new RingChange(session);
        var (link, wanted) = (Existing(change.Conf, args[0]), CorosyncConf.Parse(change.Conf.Print()));
        Set(wanted, link, addresses, options);
        Check(session, change, wanted, null);

        // A running link keeps its ends: it goes and comes again, while another one carries the ring.
        var movesEnds = addresses.Count > 0 || PcsArguments.Pairs(options).Keys.Any(name => name is "mcastport" or "transport")
            || !SetupOptions.IsKnet(wanted);
        if (movesEnds && Numbers(wanted).Count == 1)
        {
            change.RequireStopped(Message.Of("setting-only-link", "The only link"));
        }
        else if (movesEnds && !change.IsOneFile)
        {
            Remove(session, change, [link]);
            change.Commit();
        }

        wanted.Require("totem").Set("config_version", change.Conf.Require("totem")["config_version"]);
        change.Conf.Sections.Clear();
        change.Conf.Sections.AddRange(wanted.Sections);
        return change.Commit();
    }

    /// <summary>The links of a ring.</summary>
    public static List<int> Numbers(CorosyncConf conf) =>
        [.. conf.Nodes.SelectMany(node => node.Addresses).Select(one => one.Link).Distinct()];

    /// <summary>Refuses an address that stands twice.</summary>
    public static void CheckUnique(CorosyncConf conf)
    {
        var twice = conf.Nodes.SelectMany(node => node.Addresses).CountBy(one => one.Address, StringComparer.Ordinal)
            .Where(one => one.Value > 1).ToList();
        if (twice.Count > 0)
        {
            throw CommandFailure.Of(
                "node-addresses-duplicate",
                $"Node addresses must be unique, duplicate addresses: "
                + $"{PcsArguments.Quoted(twice.Select(one => one.Key)):addresses}");
        }
    }

    private static (Dictionary<string, string> Addresses, List<string> Options) Read(IEnumerable<string> words)
    {
        var groups = PcsArguments.Groups(words, "options");
        return (PcsArguments.Pairs(groups[0].Words), PcsArguments.Single(groups, "options") ?? []);
    }

    private static int Existing(CorosyncConf conf, string word) => int.TryParse(word, out var link) && Numbers(conf).Contains(link)
        ? link
        : throw CommandFailure.Of(
            "link-not-found",
            $"there is no link '{word:id}'; the links are {string.Join(", ", Numbers(conf)):links}",
            ReportCategory.NotFound);

    private static void Set(CorosyncConf conf, int link, Dictionary<string, string> addresses, List<string> options)
    {
        var key = $"ring{link}_addr";
        foreach (var (name, address) in addresses) ClusterNodes.Find(conf, name).Set(key, address);
        if (conf.Nodes.Where(node => node[key] is null).Select(node => node.NodeName).ToList() is { Count: > 0 } missing)
        {
            throw CommandFailure.Of(
                "link-address-missing",
                $"every node needs an address on the link; there is none for {PcsArguments.Quoted(missing):nodes}");
        }

        CheckUnique(conf);
        if (options.Count == 0) return;
        var section = conf.Link(link) ?? conf.Require("totem").Add("interface");
        SetupOptions.Update(conf, section, ("link", SetupOptions.IsKnet(conf) ? [.. options, $"linknumber={link}"] : options));
    }

    private static void Remove(PcsSession session, RingChange change, List<int> links)
    {
        if (Numbers(change.Conf).TrueForAll(links.Contains))
        {
            throw CommandFailure.Of("link-is-last", "Cannot remove all links: at least one has to stay");
        }

        if (!change.IsOneFile && session.Peers.Local.Ring.IsRunning && QuorumStatus.ReachedOnlyBy(session, links) is { Count: > 0 } lost)
        {
            session.Overridable(Report.Error(
                "link-removal-splits-ring",
                $"no other link is up to {PcsArguments.Quoted(lost):nodes}: the ring would fall apart ('mainstay "
                + $"ring status' shows the links)"));
        }

        foreach (var link in links)
        {
            foreach (var node in change.Conf.Nodes) node.Set($"ring{link}_addr", null);
            if (change.Conf.Link(link) is { } options) change.Conf.Require("totem").Sections.Remove(options);
        }
    }

    private static void Check(PcsSession session, RingChange change, CorosyncConf wanted, int? newLink)
    {
        var checkup = new Checkup(session, wanted, change.Members);
        checkup.CheckLinks(newLink);
        checkup.StopIfAny();
    }
}
