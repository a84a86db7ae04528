namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>The old forms of <c>stonith ...</c>.</summary>
internal static class StonithRewrites
{
    /// <summary>The forms, in the order in which they are applied.</summary>
    public static OldForm[] All() =>
    [
        new("stonith show", ResourceRewrites.Show),
        new("stonith level add", line => SplitDevices(line, start: 2)),
        new("stonith level delete|remove|clear", SplitNamedDevices),
        new("stonith sbd enable", line => line.MoveToArguments("watchdog")),
        new("stonith sbd enable", line => line.MoveToArguments("device")),
        new("stonith sbd device setup", line => line.MoveToArguments("device")),
        .. ResourceRewrites.SharedWithStonith("stonith"),
    ];

    /// <summary>The devices in words that may be lists with commas.</summary>
    public static IEnumerable<string> Devices(IEnumerable<string> words) =>
        words.SelectMany(word => PcsArguments.IsPair(word) ? [word] : word.Split(','));

    private static void SplitNamedDevices(OldLine line)
    {
        var keyword = Array.IndexOf(line.Arguments, "stonith");
        if (keyword >= 0) SplitDevices(line, keyword + 1);
    }

    private static void SplitDevices(OldLine line, int start) =>
        line.Arguments = [.. line.Arguments.Take(start), .. Devices(line.Arguments.Skip(start))];
}
