using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>Takes a status section that a tool has edited back into the state: attributes, histories, tickets.</summary>
internal static class StatusReader
{
    public static void Read(XElement status, StateSnapshot data, bool keepsHiddenResults)
    {
        foreach (var node in data.Nodes.Values)
        {
            var element = status.Elements("node_state").FirstOrDefault(state => state.Value("id") == node.CibId);
            ShownAttributes.Replace(data, node, Attributes(element));
            ReadHistory(element, node, keepsHiddenResults);
        }

        data.Tickets = [.. status.Elements("tickets").Elements("ticket_state")
            .Select(ticket => CibWriter.Print(ticket, CibPrintStyle.Compact))
            .Order(StringComparer.Ordinal)];
    }

    private static OrdinalMap<NodeAttribute> Attributes(XElement? element)
    {
        var attributes = new OrdinalMap<NodeAttribute>();
        foreach (var set in element?.Elements("transient_attributes").Elements() ?? [])
        {
            if (set.Name.LocalName is not ("instance_attributes" or "utilization")) continue;
            foreach (var pair in set.Elements("nvpair"))
            {
                if (pair.Value("name") is not { Length: > 0 } name || pair.Value("value") is not { } value) continue;
                attributes.TryAdd(name, new NodeAttribute(value, IsPrivate: false, set.Name.LocalName == "utilization"));
            }
        }

        return attributes;
    }

    private static void ReadHistory(XElement? element, NodeRecord node, bool keepsHiddenResults)
    {
        var before = node.History.ToDictionary(StringComparer.Ordinal);
        node.History.Clear();
        foreach (var resource in element?.Elements("lrm").Elements("lrm_resources").Elements("lrm_resource") ?? [])
        {
            if (resource.Id() is not { Length: > 0 } id) continue;
            var history = new ResourceHistory
            {
                Class = resource.Value("class"),
                Provider = resource.Value("provider"),
                Type = resource.Value("type"),
                Container = resource.Value("container"),
                ShutdownLock = resource.Value("shutdown-lock") is { } since ? Number(since) : null,
            };
            foreach (var operation in resource.Elements("lrm_rsc_op"))
            {
                if (operation.Id() is not { Length: > 0 } entry) continue;
                if (operation.Value("op-status") != "-1")
                {
                    history.Entries[entry] = Operation(operation, entry);
                }
                else if (keepsHiddenResults && before.TryGetValue(id, out var old) && old.Entries.TryGetValue(entry, out var hidden))
                {
                    // A pending entry is derived from an action in flight, and is shown in place of the last result.
                    history.Entries[entry] = hidden;
                }
            }

            node.History[id] = history;
        }
    }

    private static OperationRecord Operation(XElement element, string id) => new()
    {
        Id = id,
        Key = element.Value("operation_key") ?? id,
        Operation = element.Value("operation") ?? "",
        IntervalMs = Number(element.Value("interval")),
        TransitionKey = element.Value("transition-key") ?? "",
        CallId = (int)Number(element.Value("call-id")),
        ExitCode = (int)Number(element.Value("rc-code")),
        Status = (int)Number(element.Value("op-status")),
        ExitReason = element.Value("exit-reason") ?? "",
        Node = element.Value("on_node") ?? "",
        LastChange = Number(element.Value("last-rc-change") ?? element.Value("last-run")),
        ExecTimeMs = (int)Number(element.Value("exec-time")),
        QueueTimeMs = (int)Number(element.Value("queue-time")),
        MigrateSource = element.Value("migrate_source"),
        MigrateTarget = element.Value("migrate_target"),
        Digest = element.Value("op-digest"),
        ForceRestart = element.Value("op-force-restart"),
        RestartDigest = element.Value("op-restart-digest"),
        SecureParameters = element.Value("op-secure-params"),
        SecureDigest = element.Value("op-secure-digest"),
    };

    private static long Number(string? text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) ? value : 0;
}
