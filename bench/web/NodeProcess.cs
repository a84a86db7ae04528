using System.Globalization;

namespace Mainstay.Web.Bench;

/// <summary>A process and its memory, in MB. PSS divides shared pages among their users, and RSS counts them in full.</summary>
internal sealed record NodeProcess(int Id, string Name, string[] Arguments, double Pss, double Rss)
{
    /// <summary>The processes whose environment has an entry, such as <c>NAME=value</c>.</summary>
    public static List<NodeProcess> WithVariable(string entry)
    {
        var found = new List<NodeProcess>();
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            if (!int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var id)) continue;
            try
            {
                if (!File.ReadAllText($"{folder}/environ").Split('\0').Contains(entry, StringComparer.Ordinal)) continue;
                var sizes = File.ReadAllLines($"{folder}/smaps_rollup");
                var words = File.ReadAllText($"{folder}/cmdline").TrimEnd('\0').Split('\0');
                found.Add(new NodeProcess(id, Path.GetFileName(words[0]), words[1..], Megabytes(sizes, "Pss:"), Megabytes(sizes, "Rss:")));
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The process has ended, or belongs to another user.
            }
        }

        return found;
    }

    private static double Megabytes(string[] lines, string label)
    {
        var kibibytes = lines.Where(line => line.StartsWith(label, StringComparison.Ordinal))
            .Sum(line => long.Parse(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1], CultureInfo.InvariantCulture));
        return kibibytes * 1024 / 1e6;
    }
}
