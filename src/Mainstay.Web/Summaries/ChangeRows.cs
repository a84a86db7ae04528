namespace Mainstay.Web.Summaries;

/// <summary>One act of a person: a revision, or all revisions of a routine, which its oldest one stands for.</summary>
public sealed record ChangeRow(RevisionView Revision, string Author, string Text);

/// <summary>Says who did what to the configuration.</summary>
public sealed class ChangeRows(Words words)
{
    /// <summary>The user behind a client of the API. Any other client is the name of a program.</summary>
    public static string CallerOf(string client) =>
        IsFromApi(client) ? client[RevisionView.ApiClientPrefix.Length..] : client;

    public static bool IsFromApi(string client) =>
        client.StartsWith(RevisionView.ApiClientPrefix, StringComparison.Ordinal);

    public List<ChangeRow> Of(IReadOnlyList<RevisionView> newestFirst) =>
    [
        .. newestFirst.Reverse()
            .DistinctBy(revision => revision.Routine?.Id ?? revision.Revision, StringComparer.Ordinal)
            .Select(revision => new ChangeRow(revision, Author(revision), Describe(revision)))
            .Reverse(),
    ];

    // Nobody knows the cluster's options by the id of their set.
    private IEnumerable<string> NamesOf(ChangedObject changed) => changed switch
    {
        { Settings.Count: 0 } => [changed.Id],
        { Kind: "property" or "rsc_defaults" or "op_defaults" } => changed.Settings,
        _ => [$"{changed.Id} ({words.Names(changed.Settings)})"],
    };

    // A routine takes its later steps as root, whoever has begun it.
    private string Author(RevisionView revision)
    {
        if (revision is not { IsSingleChange: true, Client: { } client, Routine: null or { IsFirst: true } })
        {
            return words.T("unknown");
        }

        return IsFromApi(client) ? CallerOf(client) : $"{revision.User} ({client})";
    }

    private string Describe(RevisionView revision)
    {
        if (revision.Routine is { } routine) return words.T("routine work: {0}", routine.Command);
        if (revision.Previous is null) return words.T("This is the oldest configuration that this node has kept.");
        var acts = revision.Objects.Select(changed => changed.Summary).OfType<Message>().Select(words.Of).ToList();
        var clauses = revision.Objects.Where(changed => changed.Summary is null).GroupBy(
            changed => changed.Action,
            (action, objects) => $"{words.T(action)}: {words.Names(objects.SelectMany(NamesOf))}",
            StringComparer.Ordinal);
        if (acts.Count > 0) clauses = clauses.Prepend(words.Names(acts));
        return words.Of(Message.Join(ListStyle.Clauses, clauses));
    }
}
