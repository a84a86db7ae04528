using System.Text.RegularExpressions;

namespace Mainstay.Agents;

/// <summary>Picks the line of a program's output that most likely says why it has failed.</summary>
public static partial class FailureLine
{
    private const int LengthMax = 300;
    private const int TailLength = 16 * 1024;

    private static readonly string[] s_graveWords =
    [
        "emerg", "fatal", "alert", "syntax error", "unrecognized", "invalid", "no such", "not found", "denied", "already in use",
        "cannot", "can't", "could not", "couldn't", "unable to",
    ];

    /// <summary>The time and the process id in a line of nginx, HAProxy or PostgreSQL. They would make equal reasons differ.</summary>
    [GeneratedRegex(@"\d{4}[/-]\d\d[/-]\d\d \d\d:[\d:.]+ (?:[A-Z]{3,4} \[\d+\] )?|\d+#\d+: | +\(\d+\) :", RegexOptions.NonBacktracking)]
    private static partial Regex Stamp { get; }

    /// <summary>The line of a stack trace that has the message.</summary>
    [GeneratedRegex(@"^(?:Caused by: )?[\w.]+(?:Error|Exception): ", RegexOptions.NonBacktracking)]
    private static partial Regex NamedException { get; }

    /// <summary>Like <see cref="Choose"/>, but what an OCF agent logs as an error outranks the noise of its commands.</summary>
    public static string OfOcfAgent(string output)
    {
        var errors = output.Split('\n').Where(line => !line.StartsWith('+') && !Mentions(line, "DEBUG:", "INFO:"))
            .Select(line => line.Split("ERROR: ", 2))
            .Where(parts => parts.Length == 2)
            .Select(parts => parts[1]);
        var own = Choose(string.Join('\n', errors));
        var any = Choose(output);
        var saysLess = own is "" or [.., ':'] || (!Mentions(own, s_graveWords) && Mentions(any, s_graveWords));
        return saysLess ? any : own;
    }

    /// <summary>The first line with a specific complaint, else with a general one, else the last. It may be empty.</summary>
    public static string Choose(string output)
    {
        // Lines that begin with a plus sign are the trace of a shell, which shows the values of variables.
        // Redis frames its complaint with a banner and with the wrong line itself, which may hold a password.
        var lines = output[Math.Max(0, output.Length - TailLength)..]
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Skip(output.Length > TailLength ? 1 : 0)
            .Where(line => !line.StartsWith('+') && !Mentions(line, "DEBUG:", "INFO:", "FATAL CONFIG FILE ERROR", ">>> "))
            .Where(line => !IsAboutEmptyPattern(line))
            .ToList();
        var index = lines.FindLastIndex(NamedException.IsMatch);
        if (index < 0) index = lines.FindIndex(IsPlaceInRedisFile);
        if (index < 0) index = lines.FindIndex(line => !Mentions(line, "warn", "AH00558") && Mentions(line, s_graveWords));
        if (index < 0) index = lines.FindIndex(line => Mentions(line, "error", "fail"));
        if (index < 0) index = lines.Count - 1;
        if (index < 0) return "";
        var isContinued = (lines[index].EndsWith(':') || IsPlaceInRedisFile(lines[index])) && index + 1 < lines.Count;
        var chosen = isContinued ? $"{lines[index].TrimEnd(':')}: {lines[index + 1]}" : lines[index];
        chosen = Stamp.Replace(chosen, "");
        if (chosen.Length <= LengthMax) return chosen;

        // The cut lies between words, because a part of a password would not be recognised and masked.
        return chosen[..Math.Max(0, chosen.LastIndexOf(' ', LengthMax))] + " ...";
    }

    // The nginx agent lists its included files with ls in every action, also in those that succeed.
    private static bool IsAboutEmptyPattern(string line) => Mentions(line, "ls: cannot access") && Mentions(line, "*");

    private static bool IsPlaceInRedisFile(string line) => Mentions(line, "Reading the configuration file, at line");

    private static bool Mentions(string line, params string[] words) =>
        Array.Exists(words, word => line.Contains(word, StringComparison.OrdinalIgnoreCase));
}
