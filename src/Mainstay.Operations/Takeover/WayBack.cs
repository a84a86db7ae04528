using static Mainstay.Operations.Takeover.TakeoverFinding;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// Finds out whether a takeover that fails could install the present stack again. Every finding is only a note,
/// because a host without package sources can still be taken over.
/// </summary>
internal static class WayBack
{
    /// <summary>Precedes a command that asks the package sources. One that does not answer must not hold up the check.</summary>
    public const string Limited = "timeout 60";

    /// <summary>Prints each name in <c>$wanted</c> that is no line of <c>$offered</c>.</summary>
    public const string PrintMissing = """
        for name in $wanted; do echo "$offered" | grep -qx "$name" || echo "$name"; done
        """;

    /// <summary>Checks one node.</summary>
    /// <param name="target">The stack that the takeover installs.</param>
    /// <param name="findUnavailable">Gives the packages of the other stack that the node could not get again.</param>
    public static IReadOnlyList<TakeoverFinding> Check(ClusterStack target, Func<string[]> findUnavailable)
    {
        try
        {
            var names = findUnavailable();
            if (names.Length == 0) return [];
            return [Note(target == ClusterStack.Mainstay ? LacksSources(names) : LacksFile())];
        }
        catch (CommandFailure failure)
        {
            return [Note(Message.Of(
                "takeover-way-back-unknown",
                $"it is unknown whether the present packages could be installed again after a failure, "
                + $"because {failure.Reason:reason}"))];
        }
    }

    private static Message LacksSources(string[] names) => Message.Of(
        "takeover-way-back-sources",
        $"no package source has offered {Message.Join(ListStyle.And, names):packages}, so a takeover that fails "
        + $"may leave the cluster without a manager: add a source that has them, or refresh the package lists");

    private static Message LacksFile() => Message.Of(
        "takeover-way-back-file",
        "the node has no package of the installed release, so a takeover that fails may leave the cluster "
        + "without a manager: name that file with --package");
}
