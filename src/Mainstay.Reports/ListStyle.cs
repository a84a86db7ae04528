namespace Mainstay.Reports;

/// <summary>A way to join messages.</summary>
/// <param name="Code">The code of the joined message. Its translation joins <c>{first}</c> and <c>{second}</c>.</param>
/// <param name="Separator">What stands between two items in English.</param>
/// <param name="LastSeparator">What stands before the last item in English.</param>
public sealed record ListStyle(string Code, string Separator, string LastSeparator)
{
    /// <summary>a, b, c</summary>
    public static ListStyle Commas { get; } = new("list", ", ", ", ");

    /// <summary>a, b and c</summary>
    public static ListStyle And { get; } = new("list-and", ", ", " and ");

    /// <summary>a, b or c</summary>
    public static ListStyle Or { get; } = new("list-or", ", ", " or ");

    /// <summary>a; b; c</summary>
    public static ListStyle Clauses { get; } = new("list-of-clauses", "; ", "; ");

    /// <summary>Sentences that have their own full stops.</summary>
    public static ListStyle Sentences { get; } = new("list-of-sentences", " ", " ");

    /// <summary>One item on each line.</summary>
    public static ListStyle Lines { get; } = new("list-of-lines", "\n", "\n");
}
