using System.Text.Json.Serialization;
using Mainstay.Api;

namespace Mainstay.Operations.Notifications;

/// <summary>What a notification is about.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<TopicKind>))]
public enum TopicKind
{
    /// <summary>A node has no quorum.</summary>
    Quorum,

    /// <summary>A node or a resource has failed.</summary>
    Incident,

    /// <summary>A service does not run.</summary>
    Runs,

    /// <summary>A service would not survive the loss of its node.</summary>
    Survives,

    /// <summary>A maintenance has lasted a day.</summary>
    Maintenance,

    /// <summary>Somebody has asked for a test.</summary>
    Test,
}

/// <summary>One piece of news.</summary>
/// <param name="Kind">What it is about.</param>
/// <param name="Subject">The node, resource or service. The end of a problem has the kind and the subject of its beginning.</param>
/// <param name="Severity">Critical or warning for a problem, and ok for its end.</param>
/// <param name="Title">The news in one sentence.</param>
/// <param name="Lines">The details.</param>
public sealed record NewsItem(TopicKind Kind, string Subject, HealthSeverity Severity, string Title, IReadOnlyList<string> Lines);

/// <summary>One message. It has all the news of one moment, so that a lost node with 40 services does not send 41.</summary>
/// <param name="Cluster">The name of the cluster.</param>
/// <param name="Node">The node that has written it.</param>
/// <param name="Time">When, in milliseconds since 1970.</param>
/// <param name="Items">The news, the gravest first.</param>
public sealed record Notification(string Cluster, string Node, long Time, IReadOnlyList<NewsItem> Items)
{
    private const int ItemsMax = 50;
    private const int LineLengthMax = 600;
    private const int DetailLengthMax = 20_000;

    /// <summary>How many further items did not fit.</summary>
    public int Omitted { get; init; }

    /// <summary>A duplicate of a message has the same id.</summary>
    [JsonIgnore]
    public string Id => $"{Time}.{Node}";

    /// <summary>The severity of the gravest item.</summary>
    [JsonIgnore]
    public HealthSeverity Severity => Items[0].Severity;

    /// <summary>The subject of a mail.</summary>
    [JsonIgnore]
    public string Title => $"[{Cluster}] {Items[0].Title}" + (Items.Count > 1 ? $" (and {Items.Count - 1 + Omitted} more)" : "");

    /// <summary>The last line of the text. A message can arrive late, so it has its time.</summary>
    [JsonIgnore]
    public string Origin => $"Mainstay on {Node}, {TimeText(Time)}";

    /// <summary>Sorts the news, and makes each text one line of limited length.</summary>
    /// <param name="cluster">The name of the cluster.</param>
    /// <param name="node">This node.</param>
    /// <param name="time">The present.</param>
    /// <param name="items">The news.</param>
    /// <param name="hide">Masks the secrets in a text.</param>
    public static Notification Of(string cluster, string node, long time, IReadOnlyList<NewsItem> items, Func<string, string> hide)
    {
        var kept = new List<NewsItem>();
        var room = DetailLengthMax;
        foreach (var item in items.OrderByDescending(item => item.Severity).ThenBy(item => item.Kind).Take(ItemsMax))
        {
            var lines = item.Lines.Select(line => OneLine(hide(line))).TakeWhile(line => (room -= line.Length + 1) > 0);
            kept.Add(item with { Title = OneLine(hide(item.Title)), Lines = [.. lines] });
        }

        return new Notification(OneLine(cluster), OneLine(node), time, kept) { Omitted = items.Count - kept.Count };
    }

    /// <summary>A time with its zone.</summary>
    public static string TimeText(long time) => $"{LocalTime.Of(time / 1000):yyyy-MM-dd HH:mm:ss zzz}";

    /// <summary>The text between the title and the origin. Details that several services share stand only once.</summary>
    public string Body()
    {
        var lines = new List<string>();
        foreach (var alike in Items.GroupBy(item => (item.Severity, Details: string.Join('\n', item.Lines))))
        {
            if (lines.Count > 0) lines.Add("");
            if (Items.Count > 1) lines.AddRange(alike.Select(item => item.Title));
            lines.AddRange(alike.First().Lines);
        }

        if (Omitted > 0) lines.Add($"'mainstay health' shows {Omitted} more.");
        return string.Join('\n', lines);
    }

    /// <summary>An agent's words must not begin a line or a header of their own, or turn the direction of the text.</summary>
    internal static string OneLine(string text)
    {
        var plain = text.EnumerateRunes().Select(rune => IsLayout(rune.Value) ? " " : rune.ToString()).Take(LineLengthMax + 1).ToList();
        if (plain.Count > LineLengthMax) plain[^1] = "...";
        return string.Concat(plain);

        static bool IsLayout(int code) => code is < 0x20 or (>= 0x7F and <= 0x9F) or (>= 0x2028 and <= 0x202E) or (>= 0x2066 and <= 0x2069);
    }
}
