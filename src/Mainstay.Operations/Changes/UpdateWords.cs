using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Local;
using Mainstay.Operations.Objects;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Changes;

/// <summary>Words the edit of one primitive as the <c>update</c> command that an administrator would type.</summary>
internal static class UpdateWords
{
    /// <summary>The command of pcs; null if no such command has exactly that result.</summary>
    public static string? Pcs(ApiSession session, XDocument before, XDocument after)
    {
        var changes = new ObjectChanges(before, after);
        if (changes is not { Added: [], Removed: [], Altered: [{ Name.LocalName: "primitive" } edited] }) return null;
        var words = Arguments(changes.Old(edited)!, edited);
        if (words.Count == 0) return null;

        var command = CibTree.IsFenceDevice(edited) ? "stonith update" : "resource update";
        var step = session.Commands.Resolve(ChangeStep.Of(command, [edited.Id(), .. words]), isForced: false);

        // The command cannot say everything, such as the removal of an operation. A trial shows whether it is enough.
        var draft = new DraftCib(before);
        if (session.Commands.Run(session.CommandContext(draft), step).ExitCode != 0) return null;
        var result = CibTree.FindResource(draft.Cib, edited.Id())!;
        if (ObjectSyntax.Meaning(result) != ObjectSyntax.Meaning(edited)) return null;
        return session.Commands.CommandLine(step, "pcs", masksSecrets: false) + "\n";
    }

    private static List<string> Arguments(XElement before, XElement after)
    {
        var words = ChangedPairs(PairSets.Parameters(before).Read(), PairSets.Parameters(after).Read());
        foreach (var operation in after.Descendants("op"))
        {
            if (before.Descendants("op").Any(old => XNode.DeepEquals(old, operation))) continue;
            var settings = operation.Attributes().Where(setting => setting.Name.LocalName is not ("id" or "name"));
            words.AddRange("op", operation.Text("name") ?? "");
            words.AddRange(settings.Select(setting => $"{setting.Name}={setting.Value}"));
        }

        var meta = ChangedPairs(PairSets.Meta(before).Read(), PairSets.Meta(after).Read());
        return meta.Count == 0 ? words : [.. words, "meta", .. meta];
    }

    // An empty value removes a name.
    private static List<string> ChangedPairs(
        IReadOnlyDictionary<string, string>? before, IReadOnlyDictionary<string, string>? after) =>
    [
        .. (before?.Keys ?? []).Union(after?.Keys ?? [], StringComparer.Ordinal)
            .Where(name => before?.GetValueOrDefault(name) != after?.GetValueOrDefault(name))
            .Select(name => $"{name}={after?.GetValueOrDefault(name)}"),
    ];
}
