using System.Text;
using System.Text.RegularExpressions;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>What the setting that names a path says about its use. The cache stores the numbers.</summary>
public enum PathUse
{
    /// <summary>Nothing.</summary>
    Unknown,

    /// <summary>The service only reads it, as a web server does with its documents.</summary>
    Content,

    /// <summary>Nothing of lasting value is there, as in a cache.</summary>
    Scratch,
}

/// <summary>A path in a text. One that is not absolute is only a word that looks like the name of a file.</summary>
public sealed record NamedPath(string Path, PathUse Use);

/// <summary>Reads a text of unknown format. It relies only on what nearly all configuration files have in common.</summary>
internal static partial class ConfigurationText
{
    private const int NamesMax = 1000;

    private static readonly string[] s_documents =
        [".html", ".htm", ".css", ".js", ".md", ".txt", ".http", ".svg", ".csv", ".tmpl", ".tpl"];
    private static readonly string[] s_scripts = [".sh", ".py", ".pl", ".rb"];
    private static readonly string[] s_programFolders = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin"];
    private static readonly string[] s_shellWords = ["!", "{", "if", "then", "elif", "else", "fi", "while", "until", "do", "done", "exec"];
    private static readonly string[] s_directives = ["#!", "#include", "#tryinclude", "#define", "#exec"];
    private static readonly string[] s_contentKeys = ["root", "documentroot", "server.document-root", "alias", "scriptalias", "tftp-root"];
    private static readonly string[] s_scratchWords = ["cache", "temp_", "tmp", "coredump", "chroot"];

    // These name parts of URLs, or set rules for whole trees.
    private static readonly string[] s_ruleKeys =
    [
        "location", "directory>", "directorymatch>", "location>", "rewrite", "rewriterule", "return", "try_files", "error_page",
        "documentation", "execpaths", "noexecpaths", "inaccessiblepaths", "inaccessibledirectories", "readonlypaths", "readonlydirectories",
    ];

    [GeneratedRegex("""(?<=^|[\s="'(,<>:@;\[]|[=\s]-\w?)/(?>[\w.@+-][\w./@+-]*)(?<pattern>[$%*?{\[])?""", RegexOptions.None, 1000)]
    private static partial Regex AbsolutePath { get; }

    [GeneratedRegex("""(?:=\s*|["'])(?<path>/[^"'=;:,]* [^"'=;:,]*)""", RegexOptions.NonBacktracking)]
    private static partial Regex PathWithSpaces { get; }

    [GeneratedRegex(@"\A\w[\w./-]*\.[a-zA-Z]\w{1,9}\z", RegexOptions.NonBacktracking)]
    private static partial Regex FileName { get; }

    [GeneratedRegex(@"\A[a-z][\w.+-]*\z", RegexOptions.NonBacktracking)]
    private static partial Regex CommandName { get; }

    [GeneratedRegex(@"\b\d{1,3}(?:\.\d{1,3}){3}\b", RegexOptions.NonBacktracking)]
    private static partial Regex Address { get; }

    [GeneratedRegex(
        @"(?:^|[\s{;""_.-])(?:listen|bind|interface|ip.address|local.addr)[\w-]*""?[\s=:{]|^local ", RegexOptions.NonBacktracking)]
    private static partial Regex ListenKey { get; }

    /// <summary>The IPv4 addresses on which some statements seem to let a server listen.</summary>
    public static List<string> ListenAddresses(IEnumerable<string> statements)
    {
        var addresses = from line in statements
                        let first = Address.Match(line)
                        where first.Success && ListenKey.IsMatch(line[..first.Index].ToLowerInvariant())
                        from match in Address.Matches(line)
                        select match.Value;
        return [.. addresses.Where(address => !address.StartsWith("127.", StringComparison.Ordinal)).Take(NamesMax)];
    }

    /// <summary>Whether a file has settings or commands, in which a comment means nothing.</summary>
    public static bool IsConfiguration(string path, string text)
    {
        var ending = Path.GetExtension(path);
        if (s_documents.Contains(ending, StringComparer.Ordinal) || ServicePaths.HasCredentialsName(path)) return false;
        return IsScript(path, text) || ServicePaths.HasSettingsName(path) || ServicePaths.IsWithinAny(path, "/etc", "/usr/local/etc");
    }

    public static bool IsScript(string path, string text) =>
        text.StartsWith("#!", StringComparison.Ordinal) || s_scripts.Contains(Path.GetExtension(path), StringComparer.Ordinal);

    /// <summary>The lines without comments. Their indentation stays, because some formats depend on it.</summary>
    public static List<string> Statements(string text)
    {
        var statements = new List<string>();
        var lines = text.Split('\n');
        var lastEnd = Array.FindLastIndex(lines, line => line.Contains("*/", StringComparison.Ordinal));
        for (var index = 0; index < lines.Length; index++)
        {
            var start = lines[index].Trim();
            if (index <= lastEnd && start is "/*" or "/**" or ['/', '*', ' ' or '*', ..])
            {
                index = Array.FindIndex(lines, index, line => line.Contains("*/", StringComparison.Ordinal));
                var rest = lines[index][(lines[index].IndexOf("*/", StringComparison.Ordinal) + 2)..];
                if (!string.IsNullOrWhiteSpace(rest)) statements.Add(rest);
            }
            else if (!IsComment(start))
            {
                statements.Add(WithoutRemark(lines[index]).TrimEnd(' ', '\t'));
            }
        }

        return statements;
    }

    /// <summary>The paths that some statements name. Of a pattern such as /etc/app/*.conf, that is the folder.</summary>
    public static List<NamedPath> Names(IEnumerable<string> statements) =>
    [
        .. statements.SelectMany(line => line.Split([";", "{ "], StringSplitOptions.None)).SelectMany(NamesIn).Distinct().Take(NamesMax),
    ];

    /// <summary>The paths at which a shell would look for the commands of its script. Other scripts give none.</summary>
    public static IEnumerable<NamedPath> CommandsOf(List<string> statements)
    {
        var interpreter = statements is [['#', '!', ..] first, ..] ? first.Split(' ') : [];
        if (!interpreter.Any(word => word.EndsWith("sh", StringComparison.Ordinal))) return [];
        var commands = statements.SelectMany(line => line.Split([';', '|', '&', '(', ')', '`']));
        var words = commands.Select(command => command.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            .Select(parts => Array.Find(parts, part => !s_shellWords.Contains(part, StringComparer.Ordinal)) ?? "")
            .Where(word => CommandName.IsMatch(word));
        return from word in words.Distinct(StringComparer.Ordinal).Take(NamesMax)
               from folder in s_programFolders
               select new NamedPath($"{folder}/{word}", PathUse.Unknown);
    }

    /// <summary>The files in /etc that a program names, such as the configuration that it reads by default.</summary>
    public static List<NamedPath> NamesInProgram(ReadOnlySpan<byte> program)
    {
        var names = new List<NamedPath>();
        while (names.Count < NamesMax && program.IndexOf("/etc/"u8) is >= 0 and var start)
        {
            var text = Encoding.Latin1.GetString(program[start..Math.Min(program.Length, start + byte.MaxValue)]);
            if (AbsolutePath.Match(text) is { Success: true } path) names.Add(new NamedPath(path.Value, PathUse.Unknown));
            program = program[(start + 1)..];
        }

        return [.. names.Distinct()];
    }

    private static bool IsComment(string line) => line is "" or ['#' or ';', ..] or ['/', '/'] or ['/', '/', ' ' or '\t' or '/', ..]
        ? !Array.Exists(s_directives, directive => line.StartsWith(directive, StringComparison.Ordinal))
        : line is ['/', '/', ..] && !line.Split(' ')[0][2..].Contains('/', StringComparison.Ordinal);

    // A colour or a password can have the same signs, so a remark needs a space on both sides of its sign.
    private static string WithoutRemark(string line)
    {
        char? quote = null;
        for (var index = 0; index < line.Length; index++)
        {
            if (line[index] == quote) quote = null;
            else if (quote is null && line[index] is '"' or '\'') quote = line[index];
            else if (quote is null && line.AsSpan(index) is [' ' or '\t', '#', ' ', ..] or [' ' or '\t', '/', '/', ' ', ..])
            {
                return line[..index];
            }
        }

        return line;
    }

    private static IEnumerable<NamedPath> NamesIn(string statement)
    {
        var words = statement.Split([' ', '\t', '\r', '=', '"', '\'', ',', ':'], StringSplitOptions.RemoveEmptyEntries);
        if (words is not [var first, ..]) yield break;
        var key = (first.StartsWith('<') ? $"{first[1..]}>" : first).ToLowerInvariant();
        if (s_ruleKeys.Contains(key, StringComparer.Ordinal)) yield break;

        // The address of a database such as SQLite is a URL without a host.
        var text = statement.Replace(":////", ": /", StringComparison.Ordinal).Replace(":///", ": /", StringComparison.Ordinal);
        foreach (var match in AbsolutePath.Matches(text).AsEnumerable())
        {
            var path = match.Groups["pattern"].Success ? match.Value[..match.Value.LastIndexOf('/')] : match.Value.TrimEnd('/');
            var isReadOnlyVolume = text[(match.Index + match.Length)..].Split(' ')[0].Split(':', ',')
                .Contains("ro", StringComparer.Ordinal);
            if (path.Length > 0) yield return new NamedPath(path, isReadOnlyVolume ? PathUse.Content : UseOf(key));
        }

        foreach (var match in PathWithSpaces.Matches(text).AsEnumerable())
        {
            yield return new NamedPath(match.Groups["path"].Value.TrimEnd().TrimEnd('/'), UseOf(key));
        }

        foreach (var word in words.Skip(1).Where(word => FileName.IsMatch(word))) yield return new NamedPath(word, UseOf(key));
    }

    private static PathUse UseOf(string key)
    {
        if (s_contentKeys.Contains(key, StringComparer.Ordinal)) return PathUse.Content;
        return Array.Exists(s_scratchWords, word => key.Contains(word, StringComparison.Ordinal)) ? PathUse.Scratch : PathUse.Unknown;
    }
}
