using Mainstay.Web.Forms;

namespace Mainstay.Web.Summaries;

/// <summary>One node's copy of a database or a volume, as its panel shows it.</summary>
/// <param name="Node">The node.</param>
/// <param name="State">What the node does with its copy, in the visitor's language.</param>
/// <param name="Offers">The acts that fit this state.</param>
public sealed record CopyRow(string Node, string State, IReadOnlyList<Offer> Offers)
{
    /// <summary>Where the copy of a volume lies, in the visitor's language.</summary>
    public string? Storage { get; init; }

    /// <summary>How far the work on the copy has come.</summary>
    public int? Percent { get; init; }

    /// <summary>Why the node does not get on.</summary>
    public Message? Problem { get; init; }

    public IReadOnlyList<Message> Concerns { get; init; } = [];

    /// <summary>Why the server of a database has to restart.</summary>
    public Message? PendingRestart { get; init; }
}
