using System.Net;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>What the value of an option may be.</summary>
/// <param name="Expected">The same in words.</param>
/// <param name="Accepts">The test.</param>
internal sealed record ValueRule(string Expected, Func<string, bool> Accepts)
{
    public static ValueRule Any { get; } = new("any text", static _ => true);

    public static ValueRule Count { get; } = Between(0, uint.MaxValue) with { Expected = "a non-negative integer" };

    public static ValueRule Positive { get; } = Between(1, uint.MaxValue) with { Expected = "a positive integer" };

    public static ValueRule Port { get; } = Between(1, ushort.MaxValue) with { Expected = "a port number (1..65535)" };

    public static ValueRule Time { get; } =
        new("time interval (e.g. 1, 2s, 3m, 4h, ...)", static value => DurationText.Milliseconds(value) is not null);

    public static ValueRule Address { get; } = new("an IP address", static value => IPAddress.TryParse(value, out _));

    public static ValueRule Between(long least, long most) =>
        new($"{least}..{most}", value => value.All(char.IsAsciiDigit) && long.TryParse(value, out var n) && n >= least && n <= most);

    public static ValueRule OneOf(params string[] values) => new(PcsArguments.Quoted(values), value => values.Contains(value));

    /// <summary>Rules by name; names that share a rule are separated by blanks.</summary>
    public static Dictionary<string, ValueRule> Table(params (string Names, ValueRule Rule)[] rows) => rows
        .SelectMany(row => row.Names.Split(' '), (row, name) => KeyValuePair.Create(name, row.Rule)).ToDictionary(StringComparer.Ordinal);

    /// <summary>The message about a wrong value, or null.</summary>
    public string? Problem(string name, string value) => Accepts(value) ? null : $"'{value}' is not a valid {name} value, use {Expected}";
}
