namespace Mainstay.Operations.Predictions;

/// <summary>The errors for a question about a resource or a node that the cluster does not have.</summary>
internal static class UnknownObject
{
    public static CommandFailure Resource(string id, IEnumerable<string> known) => CommandFailure.Of(
        "explain-resource-not-found",
        $"there is no resource '{id:id}'{Suggestion.For(id, known):hint}",
        ReportCategory.NotFound,
        NativeExit.NoSuchObject);

    public static CommandFailure Node(string name, IEnumerable<string> known) => CommandFailure.Of(
        "explain-node-not-found",
        $"there is no node '{name:id}'{Suggestion.ForNode(name, known):hint}",
        ReportCategory.NotFound,
        NativeExit.NoSuchObject);
}
