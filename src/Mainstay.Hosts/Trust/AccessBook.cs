using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>
/// What all members keep for the API: sessions, tokens, roles, other clusters. It has to work while the cluster is down, so the agents
/// exchange it. Each entry has a time and the later one wins, so changes on different nodes are all kept; a removal is an entry too.
/// </summary>
public sealed class AccessBook(HostPaths paths, TimeProvider clock)
{
    /// <summary>The call by which two members bring their books up to date.</summary>
    public const string Call = "mainstay_access";

    private readonly string _file = paths.AccessBook;

    /// <summary>Whether anybody has used the API yet.</summary>
    public bool IsUsed => File.Exists(_file);

    /// <summary>The values whose keys begin so, by the rest of the key.</summary>
    public IEnumerable<(string Name, JsonNode Value)> All(string prefix) => HostFile.ReadJson(_file).MembersAt()
        .Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal) && entry.Value.At("value") is not null)
        .Where(entry => !HasEnded(entry.Value)).Select(entry => (entry.Key[prefix.Length..], entry.Value.At("value")!));

    /// <summary>Sets a value on this host; null removes it. At its end an entry is forgotten, a removal too.</summary>
    public void Set(string key, JsonNode? value, long? end = null) => Change(book => book[key] = new JsonObject
    {
        // Later than what it replaces, whatever the clocks say.
        ["time"] = Math.Max(clock.GetUtcNow().ToUnixTimeMilliseconds(), book[key].NumberAt("time") + 1),
        ["end"] = end,
        ["value"] = value,
    });

    /// <summary>Exchanges the book with all other members.</summary>
    /// <returns>A warning for each that has not answered.</returns>
    public IReadOnlyList<ApiReport> Share()
    {
        var reports = new List<ApiReport>();
        foreach (var (node, answer, failure) in MemberCalls.Ask(paths, () => HostCall.Of(Call, Offer())))
        {
            if (failure is null) Take(answer);
            else reports.Add(ApiReport.Warning("node-not-told", $"{node} learns of it when it answers again: {failure}", ("node", node)));
        }

        return reports;
    }

    /// <summary>Takes what is later in another member's book, and answers with this one.</summary>
    public JsonObject Exchange(JsonNode? offer)
    {
        Take(offer);
        return Offer();
    }

    /// <summary>For a host that leaves its cluster: the next one must not inherit tokens and roles.</summary>
    public void Forget() => HostFile.Delete(_file);

    private JsonObject Offer() => new() { ["cluster"] = paths.ReadConf()?.ClusterName, ["book"] = HostFile.ReadJson(_file) };

    private void Take(JsonNode? offer)
    {
        if (paths.ReadConf()?.ClusterName is not { } own || offer.TextAt("cluster") != own || offer.At("book") is null) return;
        Change(book =>
        {
            foreach (var (key, entry) in offer.MembersAt("book").Where(entry => IsLater(entry.Value, book[entry.Key])))
            {
                book[key] = entry?.DeepClone();
            }
        });
    }

    // Of two of the same millisecond all members have to choose the same.
    private static bool IsLater(JsonNode? one, JsonNode? other) => one.NumberAt("time") != other.NumberAt("time")
        ? one.NumberAt("time") > other.NumberAt("time")
        : string.CompareOrdinal(one?.ToJsonString(), other?.ToJsonString()) < 0;

    private bool HasEnded(JsonNode? entry) => entry.NumberAt("end") is > 0 and var end && end <= clock.GetUtcNow().ToUnixTimeMilliseconds();

    private void Change(Action<JsonObject> change) => HostFile.Change(_file, new JsonObject(), book =>
    {
        change(book);
        foreach (var (key, _) in book.Where(entry => HasEnded(entry.Value)).ToList()) book.Remove(key);
    });
}
