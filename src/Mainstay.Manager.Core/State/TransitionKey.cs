using System.Globalization;

namespace Mainstay.Manager.Core;

/// <summary>Identity of a dispatched action: <c>ACTION:TRANSITION:EXPECTEDRC:UUID</c> (spec/manager.md section 8.2).</summary>
internal readonly record struct TransitionKey(int Action, long Transition, int ExpectedResult, string Coordinator)
{
    public static bool TryParse(string? text, out TransitionKey key)
    {
        var rest = text.AsSpan();
        if (!TryTakeNumbers(ref rest, out key)) return false;
        key = key with { Coordinator = rest.TrimEnd().ToString() };
        return true;
    }

    /// <summary>The expected result of a key, or null. Every recorded result is asked, so this allocates nothing.</summary>
    public static int? ExpectedResultOf(ReadOnlySpan<char> text) => TryTakeNumbers(ref text, out var key) ? key.ExpectedResult : null;

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Action}:{Transition}:{ExpectedResult}:{Coordinator,-36}");

    private static bool TryTakeNumbers(ref ReadOnlySpan<char> rest, out TransitionKey key)
    {
        key = default;
        if (!int.TryParse(TakePart(ref rest), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var action)
            || !long.TryParse(TakePart(ref rest), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var transition)
            || !int.TryParse(TakePart(ref rest), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var expected))
        {
            return false;
        }

        key = new TransitionKey(action, transition, expected, Coordinator: "");
        return true;
    }

    private static ReadOnlySpan<char> TakePart(scoped ref ReadOnlySpan<char> rest)
    {
        var length = rest.IndexOf(':');
        if (length < 0) return [];
        var part = rest[..length];
        rest = rest[(length + 1)..];
        return part;
    }
}
