using Mainstay.Operations.Resources;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>
/// Makes the cluster prefer other nodes to one that has missed a sync, which matters if it cannot catch up. The score is below the
/// stickiness that <c>protect</c> sets, so it moves no running service, and it never keeps a service from its last node.
/// </summary>
internal static class BehindMarks
{
    private const string Score = "-50";

    public static void Set(ResourceDraft draft, string service, string node)
    {
        if (CibTree.FindById(draft.Cib, $"{service}-{SuffixOf(node)}") is not null) return;
        draft.AddRule(ResourceDraft.Rule(service, SuffixOf(node), "#uname", "eq", node) with { Score = Score });
    }

    public static void Clear(ResourceDraft draft, string service, string node) =>
        CibTree.FindById(draft.Cib, $"{service}-{SuffixOf(node)}")?.Remove();

    private static string SuffixOf(string node) =>
        "missed-sync-" + string.Concat(node.Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '-'));
}
