using System.Text.RegularExpressions;
using Mainstay.Cib;

namespace Mainstay.Operations.Nodes;

/// <summary>Selects node attributes, cluster options or defaults (spec/agents.md section 14.2).</summary>
public sealed record AttributeTarget
{
    /// <summary>The section that holds the values, as in <see cref="NvScope.Section"/>.</summary>
    public required string Section { get; init; }

    /// <summary>The node, where the section has nodes.</summary>
    public string? Node { get; init; }

    /// <summary>The name. It is null if a pattern or an id selects the values, or if all are meant.</summary>
    public string? Name { get; init; }

    /// <summary>The pattern that the names must match.</summary>
    public Regex? Pattern { get; init; }

    /// <summary>The only set to look in. A new pair goes into this set.</summary>
    public string? SetId { get; init; }

    /// <summary>The id of the only pair to look at. A new pair gets this id.</summary>
    public string? PairId { get; init; }

    /// <summary>Whether the utilization of the node is meant instead of its attributes.</summary>
    public bool IsUtilization { get; init; }

    /// <summary>Whether a name in several sets means the value in effect. Otherwise the caller has to choose one by its id.</summary>
    public bool MeansEffective { get; init; }

    /// <summary>Compiles a regular expression that the user has given.</summary>
    /// <exception cref="CommandFailure">The text is not a regular expression.</exception>
    public static Regex ReadPattern(string pattern)
    {
        try
        {
            return new Regex(pattern, RegexOptions.CultureInvariant, TimeSpan.FromSeconds(1));
        }
        catch (ArgumentException error)
        {
            throw CommandFailure.Of(
                "pattern-invalid",
                $"'{pattern:pattern}' is not a valid regular expression: {error.Message:reason}",
                exitCode: NativeExit.Usage);
        }
    }

    /// <summary>Whether the target selects a name.</summary>
    internal bool Selects(string name)
    {
        if (Name is not null) return name == Name;
        return Pattern is null || Pattern.IsMatch(name);
    }

    /// <summary>The place of the values in a CIB.</summary>
    /// <exception cref="CommandFailure">The CIB does not know the node.</exception>
    internal NvScope Scope(CibDocument cib)
    {
        var node = Node is null ? null : NodeNames.Resolve(cib, Node);
        return new NvScope(Section, node, IsUtilization);
    }

    /// <summary>The selected pairs of a CIB, in document order.</summary>
    internal List<NvPair> Find(CibDocument cib) =>
    [
        .. Scope(cib).Pairs(cib)
            .Where(pair => SetId is null || pair.SetId == SetId)
            .Where(pair => PairId is null || pair.Id == PairId)
            .Where(pair => Selects(pair.Name)),
    ];
}
