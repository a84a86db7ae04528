using System.Globalization;
using System.Text.RegularExpressions;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Finds the kernel that the next boot would start: GRUB's default entry, or else the newest kernel in /boot.</summary>
/// <param name="read">Returns the text of a file, or null.</param>
/// <param name="installed">The names of the files in /boot.</param>
internal sealed partial class NextKernel(Func<string, string?> read, IReadOnlyList<string> installed)
{
    private const RegexOptions Plain = RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    [GeneratedRegex("""^(?<kind>menuentry|submenu)\s+['"](?<title>[^'"]*)['"](.*(_id_option|--id)\s+'(?<id>[^']*)')?""", Plain)]
    private static partial Regex MenuLine { get; }

    [GeneratedRegex(@"(^|/)(vmlinu[xz]|Image)-(?<release>\d\S*)", Plain)]
    private static partial Regex KernelFile { get; }

    [GeneratedRegex(@"\d+", Plain)]
    private static partial Regex Digits { get; }

    /// <summary>Returns the kernel's release; null if the host has no kernel of its own.</summary>
    public string? Find() => OfGrub("/boot/grub") ?? OfGrub("/boot/grub2") ?? installed
        .Where(file => Path.GetExtension(file) is not (".old" or ".hmac" or ".gz" or ".dpkg-new" or ".dpkg-tmp"))
        .Select(ReleaseIn)
        .OfType<string>()
        .MaxBy(release => Digits.Replace(release, number => number.Value.PadLeft(10, '0')), StringComparer.Ordinal);

    private static string? ReleaseIn(string text) => KernelFile.Match(text) is { Success: true } file ? file.Groups["release"].Value : null;

    private static List<string> Lines(string? text) => [.. (text ?? "").Split('\n', StringSplitOptions.TrimEntries)];

    private static string? ValueOf(List<string> lines, string prefix) =>
        lines.FindLast(line => line.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..].Trim('"') is { Length: > 0 } value
            ? value
            : null;

    private static bool IsKernelLine(string line) => line.Split(' ', '\t')[0] is "linux" or "linuxefi" or "linux16";

    private static List<MenuItem> ReadMenu(Queue<string> lines)
    {
        var items = new List<MenuItem>();
        while (lines.TryDequeue(out var line) && line != "}")
        {
            if (!line.EndsWith('{')) continue;
            var head = MenuLine.Match(line);
            var item = new MenuItem(head.Groups["title"].Value, head.Groups["id"].Value);
            if (head.Groups["kind"].Value == "submenu")
            {
                items.Add(item with { Items = ReadMenu(lines) });
                continue;
            }

            // The body of an entry, or that of a function.
            while (lines.TryDequeue(out var inner) && inner != "}")
            {
                if (IsKernelLine(inner)) item = item with { Release = ReleaseIn(inner) };
            }

            if (head.Success) items.Add(item);
        }

        return items;
    }

    private string? OfGrub(string folder)
    {
        var script = Lines(read($"{folder}/grub.cfg"));
        var variables = Lines(read($"{folder}/grubenv"));
        var usual = ValueOf(script, "set default=");
        var choice = ValueOf(variables, "next_entry=")
            ?? (usual is null or "${saved_entry}" ? ValueOf(variables, "saved_entry=") : usual)
            ?? "0";

        // Red Hat's distributions keep each entry in a file, and the script only loads them.
        if (Lines(read($"/boot/loader/entries/{choice}.conf")).Find(IsKernelLine) is { } line) return ReleaseIn(line);
        var item = new MenuItem("", "") { Items = ReadMenu(new Queue<string>(script)) };
        foreach (var step in choice.Split('>'))
        {
            item = int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
                ? item?.Items.ElementAtOrDefault(index)
                : item?.Items.Find(entry => entry.Id == step || entry.Title == step);
        }

        return item?.Release;
    }

    private sealed record MenuItem(string Title, string Id)
    {
        public string? Release { get; init; }

        public List<MenuItem> Items { get; init; } = [];
    }
}
