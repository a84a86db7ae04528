using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary><c>crm_resource --digests</c>: those of a resource's parameters on a node, with other values where they are given.</summary>
internal static class DigestListing
{
    /// <summary>Prints them.</summary>
    public static int Run(ResourceCall call)
    {
        var node = call.RequiredNode;
        var overrides = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var word in call.Options.Rest)
        {
            if (word.Split('=', 2) is not [{ Length: > 0 } name, var value])
            {
                return call.Output.Usage(
                    Report.Error("native-pair-invalid", $"Error parsing '{word:word}' as a name=value pair"));
            }

            overrides[name] = value;
        }

        var cib = CibUpgrade.Upgrade(call.Editor.Document.Clone()).Document;
        var planning = new PlannerOptions { Now = call.Context.Now.ToUnixTimeSeconds() };
        if (call.Resource.Name != "primitive" || ActionParameters.OfRecorded(cib, planning, call.Id, node, overrides) is not { } parameters)
        {
            return call.Output.Fail(
                NativeExit.Unimplemented,
                Report.Error("native-unimplemented", "crm_resource: Error performing operation: Unimplemented"),
                Message.Of("native-digests-need-primitive", "only primitives have digests"));
        }

        var digests = parameters.Digests().ToList();
        digests.ForEach(digest => call.Output.Line($"{digest.Hash} ({Text(digest.Kind)} parameters)"));
        call.Output.Element(new XElement(
            "digests",
            new XAttribute("resource", call.Id),
            new XAttribute("node", node),
            new XAttribute("task", parameters.Task),
            new XAttribute("interval", $"{parameters.IntervalMs}ms"),
            digests.Select(digest => new XElement(
                "digest", new XAttribute("type", digest.Kind), new XAttribute("hash", digest.Hash), digest.Parameters))));
        return call.Output.Finish(NativeExit.Ok);
    }

    private static string Text(string kind) => kind switch
    {
        "nonprivate" => "non-private",
        "nonreloadable" => "non-reloadable",
        _ => kind,
    };
}
