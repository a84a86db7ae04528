using System.Text.RegularExpressions;

namespace Mainstay.Databases.Adoption;

/// <summary>Finds the files that PostgreSQL includes. The server lists only those with a setting, but it needs the others too.</summary>
internal static partial class PostgreSqlIncludes
{
    private const int DepthMax = 10;

    [GeneratedRegex(
        @"^[ \t]*include(?:_if_exists|_dir)?[ \t=]+(?:'(?<path>[^'\n]+)'|(?<path>[^\s#']+))",
        RegexOptions.Multiline | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Include { get; }

    /// <summary>Access rules include other rules, or a list of names after an at sign.</summary>
    [GeneratedRegex(
        @"(?:^[ \t]*include(?:_if_exists|_dir)?[ \t]+|[ \t,]@)(?:""(?<path>[^""\n]+)""|(?<path>[^\s#"",]+))",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex RuleInclude { get; }

    /// <summary>A file, and all that it includes.</summary>
    /// <param name="file">The file.</param>
    /// <param name="read">Gives the text of a file as the server would read it, or null.</param>
    public static List<string> Of(string file, Func<string, string?> read) => Follow(Include, file, read);

    /// <summary>The same for pg_hba.conf or pg_ident.conf.</summary>
    public static List<string> OfRules(string file, Func<string, string?> read) => Follow(RuleInclude, file, read);

    private static List<string> Follow(Regex include, string file, Func<string, string?> read)
    {
        var found = new List<string>();
        Visit(file, depth: 0);
        return found;

        void Visit(string path, int depth)
        {
            if (depth > DepthMax || found.Contains(path) || read(path) is not { } text) return;
            found.Add(path);
            var lines = text.Split('\n').Where(line => !line.TrimStart().StartsWith('#'));
            var named = lines.SelectMany(line => include.Matches(line))
                .Select(match => Path.GetFullPath(match.Groups["path"].Value, Path.GetDirectoryName(path)!));
            foreach (var included in named.SelectMany(FilesAt)) Visit(included, depth + 1);
        }
    }

    private static IEnumerable<string> FilesAt(string path) =>
        Directory.Exists(path) ? Directory.GetFiles(path, "*.conf").Order(StringComparer.Ordinal) : [path];
}
