using System.Globalization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>The attributes of an <c>lrm_resource</c>.</summary>
internal sealed record ResourceAttributes(
    string Id, string? Class, string? Provider, string? Type, string? Container = null, long? ShutdownLock = null)
    : IRecordedAttributes
{
    private static readonly string[] s_names = ["id", "class", "provider", "type", "container", "shutdown-lock"];

    public ResourceAttributes(string id, ResourceHistory history)
        : this(id, history.Class, history.Provider, history.Type, history.Container, history.ShutdownLock)
    {
    }

    public ResourceAttributes(InFlightAction action)
        : this(action.ResourceId, action.Class, action.Provider, action.Type)
    {
    }

    public IReadOnlyList<string> Names => s_names;

    public string? ValueOf(string name) => name switch
    {
        "id" => Id,
        "class" => Class,
        "provider" => Provider,
        "type" => Type,
        "container" => Container,
        "shutdown-lock" => ShutdownLock?.ToString(CultureInfo.InvariantCulture),
        _ => null,
    };
}

/// <summary>The attributes of an <c>lrm_rsc_op</c> (spec/manager.md section 8.2).</summary>
internal sealed class OperationAttributes(OperationRecord record) : IRecordedAttributes
{
    private static readonly string[] s_names =
    [
        "id", "operation_key", "operation", "crm-debug-origin", "crm_feature_set", "transition-key", "transition-magic",
        "exit-reason", "on_node", "call-id", "rc-code", "op-status", "interval", "last-rc-change", "exec-time", "queue-time",
        "migrate_source", "migrate_target", "op-digest", "op-force-restart", "op-restart-digest", "op-secure-params",
        "op-secure-digest",
    ];

    public IReadOnlyList<string> Names => s_names;

    public static RecordedOperation Describe(OperationRecord record) => RecordedOperation.Of(
        new OperationAttributes(record),
        new RecordedNumbers(
            record.Id, record.Operation, record.IntervalMs, record.CallId, record.ExitCode, record.Status, record.TransitionKey));

    public string? ValueOf(string name) => name switch
    {
        "id" => record.Id,
        "operation_key" => record.Key,
        "operation" => record.Operation,
        "crm-debug-origin" => "mainstay",
        "crm_feature_set" => CibSchema.FeatureSet,
        "transition-key" => record.TransitionKey,
        "transition-magic" => $"{Text(record.Status)}:{Text(record.ExitCode)};{record.TransitionKey}",
        "exit-reason" => record.ExitReason,
        "on_node" => record.Node,
        "call-id" => Text(record.CallId),
        "rc-code" => Text(record.ExitCode),
        "op-status" => Text(record.Status),
        "interval" => Text(record.IntervalMs),
        "last-rc-change" => Text(record.LastChange),
        "exec-time" => Text(record.ExecTimeMs),
        "queue-time" => Text(record.QueueTimeMs),
        "migrate_source" => record.MigrateSource,
        "migrate_target" => record.MigrateTarget,
        "op-digest" => record.Digest,
        "op-force-restart" => record.ForceRestart,
        "op-restart-digest" => record.RestartDigest,
        "op-secure-params" => record.SecureParameters,
        "op-secure-digest" => record.SecureDigest,
        _ => null,
    };

    private static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);
}
