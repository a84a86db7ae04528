using System.Text.Json.Serialization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>Identifies a change. A version alone does not, because two partitions can use the same one.</summary>
/// <param name="Run">A short digest of the run of the manager that coordinated the change, and of the term.</param>
/// <param name="Version">The version that the change has made.</param>
public sealed record ChangeMark(string Run, CibVersion Version)
{
    /// <summary>Reads the text of <see cref="ToString"/>, and returns null for any other.</summary>
    public static ChangeMark? TryParse(string text) =>
        text.Split('@') is [var run, var number] && run.All(char.IsAsciiHexDigit) && CibVersion.TryParse(number, out var version)
            ? new ChangeMark(run, version)
            : null;

    /// <inheritdoc/>
    public override string ToString() => $"{Run}@{Version}";
}

/// <summary>
/// The requested changes that have led to a revision. They distinguish a node that is merely behind from a node whose
/// changes are being dropped. The managers' automatic changes leave no mark, because they are repeated if missing.
/// </summary>
/// <param name="Since">Nothing is known about the changes up to this version.</param>
/// <param name="Marks">The last change of each term, the oldest first.</param>
/// <param name="Committed">The newest change that is known to have taken effect.</param>
/// <param name="IsOnMinority">Whether the newest change has not reached a majority of the nodes yet.</param>
public sealed record Ancestry(CibVersion Since, IReadOnlyList<ChangeMark> Marks, ChangeMark? Committed = null, bool IsOnMinority = false)
{
    /// <summary>With more marks, the header of a revision would be too long for release 0.3.0.</summary>
    private const int MarksMax = 16;

    /// <summary>The newest change, which may not be committed yet.</summary>
    [JsonIgnore]
    public ChangeMark? Newest => Marks.Count > 0 ? Marks[^1] : null;

    /// <summary>The ancestry of a revision about whose past nothing is known.</summary>
    public static Ancestry Unknown(CibVersion version) => new(version with { NumUpdates = 0 }, []);

    /// <summary>Reads the text of <see cref="ToString"/>, and returns null for any other.</summary>
    public static Ancestry? TryParse(string text)
    {
        if (text.Split(';') is not [var start, var list, var committed, var reach]) return null;
        if (!CibVersion.TryParse(start, out var since)) return null;
        var marks = list.Split(',').Select(ChangeMark.TryParse).OfType<ChangeMark>();
        return new Ancestry(since, [.. marks], ChangeMark.TryParse(committed), reach == "minority");
    }

    /// <summary>Whether a change has certainly led to this revision.</summary>
    public bool Includes(ChangeMark change) => Marks.Any(mark => mark.Run == change.Run && mark.Version >= change.Version);

    /// <summary>Whether a change has certainly not led to this revision.</summary>
    public bool Excludes(ChangeMark change) => change.Version > Since && !Includes(change);

    /// <summary>
    /// Whether this revision lacks a committed change of another. If the marks do not reach back far enough, a change of a majority
    /// counts as kept, and a change of a minority as dropped.
    /// </summary>
    public bool Drops(Ancestry? other) =>
        other?.Committed is { } change && (other.IsOnMinority ? !Includes(change) : Excludes(change));

    /// <summary>This ancestry after its newest change has taken effect.</summary>
    public Ancestry Commit() => this with { Committed = Newest };

    /// <summary>This ancestry with a further change.</summary>
    public Ancestry Add(ChangeMark change)
    {
        var earlier = Newest?.Run == change.Run ? Marks.SkipLast(1) : Marks;
        List<ChangeMark> marks = [.. earlier, change];
        return marks.Count > MarksMax ? this with { Since = marks[0].Version, Marks = marks[1..] } : this with { Marks = marks };
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Since};{string.Join(',', Marks)};{Committed};{(IsOnMinority ? "minority" : "majority")}";
}
