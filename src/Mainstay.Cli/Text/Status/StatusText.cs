using System.Text;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Status;

/// <summary>A section of the status.</summary>
/// <param name="Title">Its heading; null for a warning that stands by itself.</param>
/// <param name="Lines">Its lines; inner ones are indented by two blanks a level.</param>
internal sealed record StatusBlock(string? Title, IReadOnlyList<string> Lines);

/// <summary>The status as text, section by section (spec/cli-crm.md section 4.1).</summary>
internal sealed class StatusText
{
    private readonly ClusterSnapshot _snapshot;
    private readonly MonitorOptions _options;
    private readonly StatusFilter _filter;
    private readonly List<StatusBlock> _blocks = [];

    private StatusText(ClusterSnapshot snapshot, MonitorOptions options)
    {
        _snapshot = snapshot;
        _options = options;
        _filter = new StatusFilter(snapshot, options);
    }

    /// <summary>The whole text.</summary>
    public static string Print(ClusterSnapshot snapshot, MonitorOptions options, DateTimeOffset now)
    {
        var text = new StringBuilder();
        foreach (var (title, lines) in Blocks(snapshot, options, now))
        {
            if (text.Length > 0 || title is null) text.Append('\n');
            if (title is not null) text.Append(title).Append(":\n");
            foreach (var line in lines) text.Append("  ").Append(title is null ? line : Bullet(line)).Append('\n');
        }

        return text.ToString();
    }

    /// <summary>The sections that are shown, in their order.</summary>
    public static IReadOnlyList<StatusBlock> Blocks(ClusterSnapshot snapshot, MonitorOptions options, DateTimeOffset now)
    {
        var printer = new StatusText(snapshot, options);
        printer.Summary(now);
        var resources = new ResourceText(snapshot.State, options, printer._filter);
        if (options.Shows(StatusSections.Nodes) && snapshot.State.Nodes.Any(printer._filter.Shows))
        {
            printer.Block("Node List", new NodeText(snapshot, options, printer._filter, resources).Lines());
        }

        printer.Resources(resources);
        var sections = new StatusSectionText(snapshot, options, printer._filter);
        printer.Section(StatusSections.Attributes, "Node Attributes", sections.Attributes());
        var withOperations = options.Shows(StatusSections.Operations);
        if (options.Shows(StatusSections.Operations | StatusSections.FailCounts) && sections.HasHistory)
        {
            printer.Block(withOperations ? "Operations" : "Migration Summary", sections.History(withOperations));
        }

        printer.Section(StatusSections.Failures, "Failed Resource Actions", sections.Failures());
        printer.Fencing();
        printer.Section(StatusSections.Tickets, "Tickets", sections.Tickets());
        printer.Section(StatusSections.Bans, "Negative Location Constraints", sections.Bans());
        return printer._blocks;
    }

    private void Summary(DateTimeOffset now)
    {
        var lines = new List<string>();
        var stack = _snapshot.State.Options.Text("cluster-infrastructure", "unknown");
        var product = _options.UsesOwnName ? "Mainstay" : "Pacemaker";
        Add(StatusSections.Stack, $"Stack: {stack}{(_snapshot.IsLive ? $" ({product} is running)" : "")}");
        if (_snapshot.State.Dc is null)
        {
            lines.Add("Current DC: NONE"); // whatever is asked for
        }
        else
        {
            Add(StatusSections.Dc, Dc(_snapshot.State.Dc));
        }

        Add(StatusSections.Times, $"Last updated: {StatusTime.Text(now)}");
        Add(StatusSections.Times, LastChange());
        var counts = _snapshot.State.InstanceCounts;
        var nodes = _snapshot.State.Nodes.Count;
        Add(StatusSections.Counts, $"{nodes} node{(nodes == 1 ? "" : "s")} configured");
        var notes = new[]
        {
            counts.Disabled > 0 ? $"{counts.Disabled} DISABLED" : "",
            counts.Blocked > 0 ? $"{counts.Blocked} BLOCKED from further action due to failure" : "",
        }.Where(n => n.Length > 0).ToList();
        Add(
            StatusSections.Counts,
            $"{counts.Total} resource instance{(counts.Total == 1 ? "" : "s")} "
                + $"configured{(notes.Count > 0 ? $" ({string.Join(", ", notes)})" : "")}");
        if (_options.Shows(StatusSections.Options)) lines.AddRange(Options());
        if (lines.Count > 0)
        {
            Block("Cluster Summary", lines);
        }

        Maintenance();

        void Add(StatusSections section, string line)
        {
            if (_options.Shows(section))
            {
                lines.Add(line);
            }
        }
    }

    private IEnumerable<string> Options()
    {
        var values = _snapshot.State.Options.Values!;
        yield return $"Fencing of failed nodes {(values.Boolean("fencing-enabled") ? "enabled" : "disabled")}";
        yield return $"Cluster is {(values.Boolean("symmetric-cluster") ? "symmetric" : "asymmetric")}";
        yield return "No quorum policy: " + values.Choice("no-quorum-policy") switch
        {
            "freeze" => "Freeze resources",
            "ignore" => "Ignore",
            "demote" => "Demote promotable resources and stop all other resources",
            "fence" or "suicide" => "Fence nodes in partition",
            _ => "Stop ALL resources",
        };
    }

    private void Maintenance()
    {
        if (!_options.Shows(StatusSections.MaintenanceMode))
        {
            return;
        }

        const string Disabled = "  *** Resource management is DISABLED ***";
        if (_snapshot.State.Options.MaintenanceMode)
        {
            Block(title: null, ["          " + Disabled, "The cluster will not attempt to start, stop or recover services"]);
        }
        else if (_snapshot.IsTrue("stop-all-resources"))
        {
            Block(title: null, [Disabled, "The cluster will keep all resources stopped"]);
        }
    }

    private string Dc(ClusterNode dc)
    {
        var version = _snapshot.State.Options.Text("dc-version", "unknown");
        var quorum = _snapshot.State.HasQuorum ? "partition with quorum" : "partition WITHOUT quorum";
        return $"Current DC: {NodeText.Name(_snapshot, dc, _options.ShowDetail)} (version {version}) - "
            + (_snapshot.HasMixedVersions ? "MIXED-VERSION " : "") + quorum;
    }

    private string LastChange()
    {
        var root = _snapshot.Cib.Root!;
        var author = Part("by", "update-user") + Part("via", "update-client") + Part("on", "update-origin");
        return $"Last change:  {root.Attribute("cib-last-written")?.Value}{author}";

        string Part(string word, string name) => root.Attribute(name) is { } attribute ? $" {word} {attribute.Value}" : "";
    }

    private void Resources(ResourceText resources)
    {
        if (!_options.Shows(StatusSections.Resources) || (_options.GroupByNode && !_options.ShowInactive))
        {
            return;
        }

        var title = _options.GroupByNode ? "Inactive Resources" : _options.ShowInactive ? "Full List of Resources" : "Active Resources";
        var lines = (_options.GroupByNode ? resources.InactiveLines() : resources.Lines()).ToList();
        if (lines.Count == 0)
        {
            lines.Add(_options.GroupByNode ? "No inactive resources" : _options.ShowInactive ? "No resources" : "No active resources");
        }

        Block(title, lines);
    }

    private void Fencing()
    {
        Section(StatusSections.FencingFailed, "Cluster Problems", ManagerProblemText.All(_snapshot));
        foreach (var (section, state, title) in new[]
        {
            (StatusSections.FencingFailed, "failed", "Failed Fencing Actions"),
            (StatusSections.FencingPending, "pending", "Pending Fencing Actions"),
            (StatusSections.FencingSucceeded, "success", "Fencing History"),
        })
        {
            Section(section, title, _snapshot.Fencing.Where(f => f.State == state).Select(FencingText.Line));
        }
    }

    private void Section(StatusSections section, string title, IEnumerable<string> lines)
    {
        var all = _options.Shows(section) ? lines.ToList() : [];
        if (all.Count > 0)
        {
            Block(title, all);
        }
    }

    private void Block(string? title, IEnumerable<string> lines) => _blocks.Add(new StatusBlock(title, [.. lines]));

    /// <summary>A line with its bullet, after its indentation.</summary>
    public static string Bullet(string line)
    {
        var depth = line.TakeWhile(c => c == ' ').Count();
        var words = line[depth..];
        return line[..depth] + (words.StartsWith("* ", StringComparison.Ordinal) ? "" : "* ") + words;
    }
}
