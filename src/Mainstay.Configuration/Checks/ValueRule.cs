using System.Net;

namespace Mainstay.Configuration.Checks;

/// <summary>What the value of an option may be.</summary>
/// <param name="Expected">The same in words.</param>
/// <param name="Accepts">The test.</param>
public sealed record ValueRule(Message Expected, Func<string, bool> Accepts)
{
    /// <summary>Any text.</summary>
    public static ValueRule Any { get; } = new(Message.Of("expect-any-text", "any text"), static _ => true);

    /// <summary>An integer from 0.</summary>
    public static ValueRule Count { get; } =
        Between(0, uint.MaxValue) with { Expected = Message.Of("expect-count", "a non-negative integer") };

    /// <summary>An integer from 1.</summary>
    public static ValueRule Positive { get; } =
        Between(1, uint.MaxValue) with { Expected = Message.Of("expect-positive", "a positive integer") };

    /// <summary>A port number.</summary>
    public static ValueRule Port { get; } =
        Between(1, ushort.MaxValue) with { Expected = Message.Of("expect-port", "a port number (1..65535)") };

    /// <summary>A duration.</summary>
    public static ValueRule Time { get; } = new(
        Message.Of("expect-time", "time interval (e.g. 1, 2s, 3m, 4h, ...)"),
        static value => DurationText.Milliseconds(value) is not null);

    /// <summary>An IP address.</summary>
    public static ValueRule Address { get; } =
        new(Message.Of("expect-address", "an IP address"), static value => IPAddress.TryParse(value, out _));

    /// <summary>An integer in a range, ends included.</summary>
    public static ValueRule Between(long least, long most) => new(
        Message.Verbatim($"{least}..{most}"),
        value => value.All(char.IsAsciiDigit) && long.TryParse(value, out var n) && n >= least && n <= most);

    /// <summary>One of some words.</summary>
    public static ValueRule OneOf(params string[] values) =>
        new(Message.Verbatim(OptionNames.Quoted(values)), value => values.Contains(value));

    /// <summary>Rules by name; names that share a rule are separated by blanks.</summary>
    public static Dictionary<string, ValueRule> Table(params (string Names, ValueRule Rule)[] rows) => rows
        .SelectMany(row => row.Names.Split(' '), (row, name) => KeyValuePair.Create(name, row.Rule)).ToDictionary(StringComparer.Ordinal);

    /// <summary>The error about a wrong value, or null.</summary>
    public Report? Problem(string name, string value)
    {
        if (Accepts(value)) return null;
        return Report.Error(
            "value-not-allowed",
            $"'{value:value}' is not a valid {name:option} value, use {Expected:expected}",
            ReportCategory.ValueInvalid);
    }
}
