using System.Numerics;
using System.Xml.Linq;
using Mainstay.Configuration.Edits;
using CibProblem = Mainstay.Cib.CibProblem;
using IneffectiveSettings = Mainstay.Cib.IneffectiveSettings;
using ResourceOptionTable = Mainstay.Cib.ResourceOptionTable;

namespace Mainstay.Configuration.Checks;

/// <summary>
/// Checks the names and values that the cluster itself reads: meta attributes, properties, capacities and dates.
/// </summary>
public static class SettingChecks
{
    /// <summary>The finding about a capacity that is no integer of 32 bits, or null.</summary>
    public static Report? CheckUtilization(string name, string value)
    {
        if (value.Length == 0 || int.TryParse(value, out _)) return null;
        if (BigInteger.TryParse(value, out _))
        {
            return Report.Error(
                "utilization-out-of-range",
                $"Value of utilization attribute must be between {int.MinValue:least} and {int.MaxValue:most}: "
                + $"'{name:option}={value:value}' (choose a larger unit)");
        }

        return Report.Error(
            "utilization-not-integer",
            $"Value of utilization attribute must be integer: '{name:option}={value:value}'");
    }

    internal static IEnumerable<Report> Check(CheckedCib cib, XElement element)
    {
        // OperationChecks looks at the operations themselves.
        var parts = CheckedCib.OwnChildren(element).DescendantsAndSelf()
            .Where(part => part.Name.LocalName is not ("op" or "operations"));
        foreach (var part in parts)
        {
            var findings = IneffectiveSettings.Of(part, cib.Ids).Select(ToFinding).ToList();
            if (findings.Count == 0 && part.Name == "nvpair" && CheckPair(element, part) is { } finding)
            {
                findings.Add(finding);
            }

            var isOwnMeta = CibTree.IsResource(element) && part.Parent!.Name == "meta_attributes"
                && part.Parent.Parent == element;
            foreach (var found in findings)
            {
                yield return isOwnMeta ? found.With("metaOf", element.Name.LocalName) : found;
            }
        }
    }

    /// <summary>A problem as a finding. A draft is in no file, so it has no lines.</summary>
    internal static Report ToFinding(CibProblem problem)
    {
        var report = (problem with { Line = 0 }).ToReport();
        var category = report.Code switch
        {
            "setting-value-invalid" or "operation-value-invalid" or "property-value-invalid" =>
                ReportCategory.ValueInvalid,
            "property-unknown" => ReportCategory.OptionUnknown,
            _ => ReportCategory.General,
        };
        return (report with { Category = category }).With("cause", problem.Message);
    }

    private static Report? CheckPair(XElement element, XElement pair)
    {
        if (pair.Text("name") is not { } name) return null;
        switch (pair.Parent!.Name.LocalName)
        {
            case "cluster_property_set":
                return PropertyChecks.CheckName(pair, name);
            case "utilization":
                return CheckUtilization(name, pair.Text("value") ?? "");
            case "meta_attributes" when pair.Parent.Parent == element && CibTree.IsResource(element):
                var known = ResourceOptionTable.MetaNames(isCollective: element.Name != "primitive");
                if (element.Name == "bundle" || known.Contains(name, StringComparer.Ordinal)) return null;
                return Report.Error(
                    "meta-unknown",
                    $"{element.Id():id}: the cluster knows no meta attribute '{name:option}' for a "
                    + $"{element.Name:kind}");
            default:
                return null;
        }
    }
}
