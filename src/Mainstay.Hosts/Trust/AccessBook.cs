using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts.Calls;

namespace Mainstay.Hosts.Trust;

/// <summary>
/// What all members keep for the API: sessions, tokens, roles, other clusters. It has to work while the cluster is down, so the agents
/// exchange it. Each entry has a time and the later one wins, so changes on different nodes are all kept; a removal is an entry too.
/// </summary>
public sealed class AccessBook(HostPaths paths, TimeProvider clock)
{
    private readonly string _file = paths.AccessBook;

    // What a full disk did not take. The run folder is in memory, and is seen by the agent and the tools alike.
    private readonly string _unsaved = Path.Combine(paths.RunDir, "access.unsaved");

    /// <summary>Whether anybody has used the API yet.</summary>
    public bool IsUsed => File.Exists(_file) || File.Exists(_unsaved);

    /// <summary>The values whose keys begin so, by the rest of the key.</summary>
    public IEnumerable<(string Name, JsonNode Value)> All(string prefix) => Read()
        .Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal) && entry.Value.At("value") is not null)
        .Where(entry => !HasEnded(entry.Value)).Select(entry => (entry.Key[prefix.Length..], entry.Value.At("value")!));

    /// <summary>Sets a value on this host; null removes it. At its end an entry is forgotten, a removal too.</summary>
    /// <exception cref="HostException">The disk does not take it; nothing is changed.</exception>
    public void Set(string key, JsonNode? value, long? end = null) =>
        Change(Entry(key, value, end), mayStayUnsaved: false);

    /// <summary>The same for a value that may be lost at the next boot. A full disk does not refuse it.</summary>
    public void SetTransient(string key, JsonNode? value, long? end) =>
        Change(Entry(key, value, end), mayStayUnsaved: true);

    /// <summary>Exchanges the book with all other members.</summary>
    /// <returns>A warning for each that has not answered.</returns>
    public IReadOnlyList<ApiReport> Share()
    {
        var reports = new List<ApiReport>();
        foreach (var (node, answer, failure) in MemberCalls.Ask(paths, () => OwnCalls.Access.With(Offer())))
        {
            if (failure is null) Take(answer!);
            else reports.Add(ApiReport.Of("warning", "node-not-told", Message.Of(
                "node-not-told", $"{node:node} will receive the change when it answers again: {failure:reason}")));
        }

        return reports;
    }

    /// <summary>Takes what is later in another member's book, and answers with this one.</summary>
    public AccessOffer Exchange(AccessOffer offer)
    {
        Take(offer);
        return Offer();
    }

    /// <summary>For a host that leaves its cluster: the next one must not inherit tokens and roles.</summary>
    public void Forget()
    {
        HostFile.Delete(_file);
        HostFile.Delete(_unsaved);
    }

    /// <summary>The entries for a backup, which are all but the sessions.</summary>
    internal JsonObject Export() => Read()
        .Where(entry => !entry.Value.IsTrueAt("value", "session"))
        .ToJson(entry => entry.Key, entry => entry.Value?.DeepClone());

    /// <summary>Adds the entries of a backup. A token that this host knows as withdrawn stays withdrawn.</summary>
    internal void Import(JsonObject entries) => Change(entries, mayStayUnsaved: false);

    private AccessOffer Offer() => new(paths.ReadConf()?.ClusterName, Read());

    private void Take(AccessOffer offer)
    {
        if (paths.ReadConf()?.ClusterName is not { } own || offer.Cluster != own || offer.Book is null) return;

        // The member that offers it has it on its disk, and offers it again after this host's next boot.
        Change(offer.Book, mayStayUnsaved: true);
    }

    private static void Merge(JsonObject book, JsonObject entries)
    {
        foreach (var (key, entry) in entries.Where(entry => IsLater(entry.Value, book[entry.Key])))
        {
            book[key] = entry?.DeepClone();
        }
    }

    // Of two of the same millisecond all members have to choose the same.
    private static bool IsLater(JsonNode? one, JsonNode? other) => one.NumberAt("time") != other.NumberAt("time")
        ? one.NumberAt("time") > other.NumberAt("time")
        : string.CompareOrdinal(one?.ToJsonString(), other?.ToJsonString()) < 0;

    private bool HasEnded(JsonNode? entry) => entry.NumberAt("end") is > 0 and var end && end <= clock.GetUtcNow().ToUnixTimeMilliseconds();

    private JsonObject Entry(string key, JsonNode? value, long? end) => new()
    {
        [key] = new JsonObject
        {
            // Later than what it replaces, whatever the clocks say.
            ["time"] = Math.Max(clock.GetUtcNow().ToUnixTimeMilliseconds(), Read()[key].NumberAt("time") + 1),
            ["end"] = end,
            ["value"] = value,
        },
    };

    // In this order an entry that is just being saved is found in one of the two files.
    private JsonObject Read()
    {
        var unsaved = HostFile.ReadJson(_unsaved).MembersAt();
        var book = HostFile.ReadJson(_file).MembersAt();
        Merge(book, unsaved);
        return book;
    }

    private void Change(JsonObject entries, bool mayStayUnsaved)
    {
        try
        {
            Save(entries);
        }
        catch (HostException) when (mayStayUnsaved)
        {
            HostFile.Change(_unsaved, new JsonObject(), unsaved => Update(unsaved, entries));
        }
    }

    private void Save(JsonObject entries)
    {
        var unsaved = HostFile.ReadJson(_unsaved).MembersAt();
        HostFile.Change(_file, new JsonObject(), book =>
        {
            Merge(book, unsaved);
            Update(book, entries);
        });

        // The file is emptied and not removed, because a reader may be about to open it.
        if (unsaved.Count == 0) return;
        HostFile.Change(_unsaved, new JsonObject(), present =>
        {
            if (JsonNode.DeepEquals(present, unsaved)) present.Clear();
        });
    }

    private void Update(JsonObject book, JsonObject entries)
    {
        Merge(book, entries);
        foreach (var (key, _) in book.Where(entry => HasEnded(entry.Value)).ToList()) book.Remove(key);
    }
}
