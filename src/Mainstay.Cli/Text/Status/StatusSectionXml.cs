using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using static Mainstay.Cli.Text.Status.StatusXml;

namespace Mainstay.Cli.Text.Status;

/// <summary>The smaller sections of the status as XML.</summary>
internal sealed class StatusSectionXml
{
    private readonly ClusterSnapshot _snapshot;
    private readonly MonitorOptions _options;
    private readonly StatusFilter _filter;

    /// <summary>A printer for one snapshot.</summary>
    public StatusSectionXml(ClusterSnapshot snapshot, MonitorOptions options, StatusFilter filter)
    {
        _snapshot = snapshot;
        _options = options;
        _filter = filter;
    }

    /// <summary>Node attributes.</summary>
    public XElement? Attributes()
    {
        var nodes = _snapshot.State.Nodes.Where(n => n.Online && _filter.Shows(n))
            .Select(n => Make("node", ("name", n.Name)).With(
                NodeWords.Attributes(n).Select(a =>
                    Make("attribute", ("name", a.Key), ("value", a.Value), ("expected", Connectivity.Expected(_snapshot, n, a.Key))))))
            .Where(e => e.HasElements)
            .ToList();
        return nodes.Count > 0 ? new XElement("node_attributes", nodes) : null;
    }

    /// <summary>The history of operations, or without them the fail counts.</summary>
    public XElement? History()
    {
        var withOperations = _options.Shows(StatusSections.Operations);
        var nodes = NodeHistory.Read(_snapshot, _filter, withOperations).ToList();

        // Nodes decide whether there is a history, resources on what is in it.
        return nodes.Count == 0 ? null : new XElement("node_history", nodes.Where(n => n.Resources.Count > 0)
            .Select(n => Make("node", ("name", n.Node.Name)).With(n.Resources.Select(r => History(r, withOperations)))));
    }

    /// <summary>Failed operations.</summary>
    public XElement? Failures()
    {
        var failures = _snapshot.State.FailedOperations
            .Where(f => StatusSectionText.IsFailureShown(f, _filter)).Select(Failure).ToList();
        return failures.Count > 0 ? new XElement("failures", failures) : null;
    }

    /// <summary>The fencing history.</summary>
    public XElement? Fencing() => _snapshot.Fencing.Count == 0
        ? null
        : new XElement("fence_history", _snapshot.Fencing.Select(FencingText.Element));

    /// <summary>Tickets.</summary>
    public XElement? Tickets()
    {
        var tickets = _snapshot.State.Tickets.Values.Select(Ticket).ToList();
        return tickets.Count > 0 ? new XElement("tickets", tickets) : null;
    }

    /// <summary>Negative location constraints.</summary>
    public XElement? Bans()
    {
        var bans = StatusSectionText.Bans(_snapshot, _options, _filter).Select(b => Make(
            "ban",
            ("id", b.ConstraintId),
            ("resource", b.Resource.Id),
            ("node", b.Node.Name),
            ("weight", b.Score),
            ("promoted-only", b.Role == Role.Promoted),
            ("master_only", b.Role == Role.Promoted))).ToList();
        return bans.Count > 0 ? new XElement("bans", bans) : null;
    }

    private static XElement Ticket(Ticket ticket)
    {
        var element = Make(
            "ticket",
            ("id", ticket.Id),
            ("status", ticket.IsGranted ? "granted" : "revoked"),
            ("standby", ticket.IsStandby),
            ("last-granted", ticket.LastGranted > 0 ? LocalTime.Text(ticket.LastGranted) : null));
        foreach (var (name, value) in ticket.Attributes)
        {
            if (element.Attribute(name) is null) element.SetAttributeValue(name, value);
        }

        return element;
    }

    private static XElement History(ShownHistory history, bool withOperations)
    {
        var isOrphan = history.Resource is null;
        return Make(
            "resource_history",
            ("id", history.Name),
            ("orphan", isOrphan),
            ("removed", isOrphan),
            ("migration-threshold", history.Resource is null ? null : history.MigrationThreshold),
            ("fail-count", history.FailCount == 0 ? null : history.FailCount),
            ("last-failure", history.LastFailure == 0 ? null : LocalTime.Text(history.LastFailure)))
            .With(withOperations ? history.Operations.Select(Operation) : []);
    }

    private static XElement Operation(XElement o)
    {
        var rc = int.TryParse(o.Text("rc-code"), out var code) ? code : 193;
        return Make(
            "operation_history",
            ("call", o.Text("call-id")),
            ("task", ShownHistory.Task(o)),
            ("rc", rc),
            ("rc_text", ResultText.ExitStatus(rc)),
            ("interval", o.Text("interval") is { } ms && ms != "0" ? ms + "ms" : null),
            ("last-rc-change", long.TryParse(o.Text("last-rc-change"), out var at) && at > 0
                ? LocalTime.Text(at) : null),
            ("exec-time", o.Text("exec-time") is { } exec ? exec + "ms" : null),
            ("queue-time", o.Text("queue-time") is { } queue ? queue + "ms" : null));
    }

    private static XElement Failure(FailedOperation f)
    {
        var element = Make(
            "failure",
            ("op_key", f.Key),
            ("node", f.Node.Name),
            ("exitstatus", ResultText.ExitStatus(f.ExitStatus)),
            ("exitreason", f.ExitReason ?? "none"),
            ("exitcode", f.ExitStatus),
            ("call", f.CallId),
            ("status", ResultText.Execution(f.ExecutionStatus)));
        if (f.LastChange is { } at)
        {
            element.Add(Make(
                "times",
                ("last-rc-change", LocalTime.Of(at).ToString("yyyy-MM-dd HH:mm:sszzz")
                    .Replace("+00:00", "Z", StringComparison.Ordinal)),
                ("queued", f.QueueTime),
                ("exec", f.ExecTime),
                ("interval", f.IntervalMs),
                ("task", f.Task)).Attributes());
        }

        return element;
    }
}
