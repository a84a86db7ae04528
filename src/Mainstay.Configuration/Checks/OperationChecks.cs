using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Edits;
using IneffectiveSettings = Mainstay.Cib.IneffectiveSettings;
using Interval = Mainstay.Cib.Interval;
using ResourceOptionTable = Mainstay.Cib.ResourceOptionTable;

namespace Mainstay.Configuration.Checks;

/// <summary>Checks the operations of a resource: their names, options, intervals and timeouts.</summary>
public static class OperationChecks
{
    private static readonly string[] s_usualActions = ["start", "stop", "monitor"];
    private static readonly string[] s_usualParameters = ["OCF_CHECK_LEVEL", "depth", "trace_ra", "trace_file"];

    /// <summary>
    /// The names that a user may give to an operation. The last one becomes a parameter of the agent.
    /// </summary>
    public static IReadOnlyList<string> KnownOptions { get; } =
        [.. ResourceOptionTable.OperationNames, "OCF_CHECK_LEVEL"];

    /// <summary>The finding about a name that is no option of an operation.</summary>
    public static Report UnknownOption(string operation, string name)
    {
        var hint = Suggestion.For(name, KnownOptions);

        // Published guides for crm write on_fail, and crmsh accepts it. Their lines have to keep running.
        var isOtherSpelling = KnownOptions.Contains(name.Replace('_', '-'), StringComparer.Ordinal);
        var finding = hint is not null && !isOtherSpelling
            ? Report.Error(
                "operation-option-misspelt",
                $"the operation {operation:operation} has no option '{name:option}'{hint:hint}",
                ReportCategory.OptionUnknown)
            : Report.Error(
                "operation-option-unknown",
                $"the operation {operation:operation} has no option '{name:option}', and its agent has no such "
                + $"parameter{hint:hint}",
                ReportCategory.OptionUnknown);
        return finding.With("allowed", OptionNames.Quoted(KnownOptions));
    }

    internal static IEnumerable<Report> Check(
        CheckedCib cib, XElement primitive, AgentId agent, AgentMetadata? metadata)
    {
        var operations = primitive.Effective().Operations.ToList();
        var twins = IneffectiveSettings.Of(new XElement("operations", operations), cib.Ids).ToList();
        var findings = new List<Report>();
        foreach (var operation in operations)
        {
            var name = operation.Text("name") ?? "";
            var first = operations.First(
                other => other.Text("name") == name && IntervalOf(other) == IntervalOf(operation));
            var problems = IneffectiveSettings.Of(operation, cib.Ids).Concat(twins.Where(twin => twin.Id == operation.Id()));
            var found = problems.Select(SettingChecks.ToFinding).ToList();
            if (first != operation && IntervalOf(operation) == 0)
            {
                found.Add(Report.Error(
                    "operation-repeated",
                    $"{primitive.Id():id}: the operation {name:operation} is defined twice without an interval: "
                    + $"only the first one counts"));
            }

            found.AddRange(CheckOptions(operation, agent, metadata));
            if (metadata is not null && CheckName(primitive, operation, agent, metadata) is { } finding)
            {
                found.Add(finding);
            }

            var advised = metadata is null
                ? null
                : AgentAdvice.For(metadata, name, operation.Text("role"))?.Interval ?? "";
            findings.AddRange(found.Select(report => report
                .With("operation", name)
                .With("interval", operation.Text("interval"))
                .With("firstInterval", first == operation ? null : first.Text("interval"))
                .With("advisedInterval", advised)));
        }

        if (metadata is not null && agent.Standard != AgentStandard.Stonith)
        {
            findings.AddRange(CheckTimeouts(cib, primitive, operations, metadata));
        }

        return findings;
    }

    private static long IntervalOf(XElement operation) =>
        Interval.Parse(operation.Text("interval") ?? "0", fallbackMs: -1);

    // The crm language turns every name that it does not know into a parameter of the operation.
    private static IEnumerable<Report> CheckOptions(XElement operation, AgentId agent, AgentMetadata? metadata)
    {
        var known = metadata is null ? [with(StringComparer.Ordinal)] : ConfiguredAgent.KnownNames(agent, metadata);
        return operation.Effective().Settings("instance_attributes")
            .Select(setting => setting.Name)
            .Except([.. known, .. s_usualParameters, .. KnownOptions], StringComparer.Ordinal)
            .Select(name => UnknownOption(operation.Text("name") ?? "", name));
    }

    private static Report? CheckName(XElement primitive, XElement operation, AgentId agent, AgentMetadata metadata)
    {
        var name = operation.Text("name") ?? "";
        if (name == "monitor" && IntervalOf(operation) == 0 && operation.Element("instance_attributes") is null)
        {
            return Report.Error(
                "monitor-not-recurring",
                $"{primitive.Id():id}: a monitor without an interval applies to probes only and never recurs");
        }

        if (s_usualActions.Contains(name, StringComparer.Ordinal) || metadata.Actions.Count == 0) return null;
        if (!metadata.Supports(name))
        {
            var known = metadata.Actions.Select(action => action.Name).Concat(s_usualActions).ToList();
            var finding = Report.Error(
                "operation-unknown",
                $"{primitive.Id():id}: the agent {agent:agent} has no operation "
                + $"'{name:value}'{Suggestion.For(name, known):hint}",
                ReportCategory.ValueInvalid);
            return finding.With("option", "name").With("allowed", OptionNames.Quoted(known));
        }

        if (agent.Standard != AgentStandard.Stonith) return null;
        return Report.Error(
            "fence-operation-unused",
            $"{primitive.Id():id}: the cluster never runs '{name:value}' as an operation of a fence device");
    }

    private static IEnumerable<Report> CheckTimeouts(
        CheckedCib cib, XElement primitive, List<XElement> operations, AgentMetadata metadata)
    {
        var implied = AgentAdvice.ImpliedOperations(primitive);
        var unconfigured = implied.Where(name => operations.TrueForAll(operation => operation.Text("name") != name))
            .Select(name => new XElement("op", new XAttribute("name", name)));
        foreach (var operation in operations.Concat(unconfigured)
            .OrderBy(operation => operation.Text("name"), StringComparer.Ordinal))
        {
            var name = operation.Text("name");
            var own = operation.Text("timeout");
            var timeout = own ?? cib.DefaultTimeout;
            var advised = AgentAdvice.For(metadata, name, operation.Text("role"))?.Timeout;
            if (timeout is null || Interval.Parse(timeout) >= Interval.Parse(advised)) continue;
            yield return Report.Error(
                "timeout-below-advice",
                $"{primitive.Id():id}: {(own is null ? "default" : "specified"):_} timeout {timeout:timeout} for "
                + $"{name:operation} is smaller than the advised {advised:advised}");
        }
    }
}
