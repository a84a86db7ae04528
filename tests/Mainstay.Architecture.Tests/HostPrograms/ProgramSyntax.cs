using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests.HostPrograms;

/// <summary>How a program reads its arguments. Most programs need no entry, because only their options begin with a dash.</summary>
internal sealed record ProgramSyntax
{
    /// <summary>The options whose value is the next word. They matter only before a verb or a command.</summary>
    private string[] Valued { get; init; } = [];

    /// <summary>The options whose value is a keyword, which can be newer than the option.</summary>
    private string[] WithKeyword { get; init; } = [];

    /// <summary>Whether the first operand is a verb.</summary>
    private bool HasVerb { get; init; }

    /// <summary>Whether <c>-ab</c> is one option and not two.</summary>
    private bool HasWordOptions { get; init; }

    /// <summary>The number of operands before the command that the program runs; null if it runs none.</summary>
    private int? OperandsBeforeCommand { get; init; }

    public static ProgramSyntax Of(string program) => program switch
    {
        "sh" or "bash" or "exec" or "command" or "setsid" or "setpriv" or "nohup" => new() { OperandsBeforeCommand = 0 },
        "env" or "runuser" or "sudo" => new() { OperandsBeforeCommand = 0, Valued = ["-u"] },
        "xargs" or "nice" => new() { OperandsBeforeCommand = 0, Valued = ["-n"] },
        "systemd-cat" => new() { OperandsBeforeCommand = 0, Valued = ["-t"] },
        "systemd-run" => new() { OperandsBeforeCommand = 0, WithKeyword = ["-p", "--property"] },
        "timeout" => new() { OperandsBeforeCommand = 1, Valued = ["-k", "-s"] },
        "flock" => new() { OperandsBeforeCommand = 1, Valued = ["--wait"] },
        "ssh" => new() { OperandsBeforeCommand = 1, Valued = ["-l", "-p", "-i", "-F"], WithKeyword = ["-o"] },
        "systemctl" => new() { HasVerb = true, Valued = ["-p"], WithKeyword = ["--job-mode", "--output"] },
        "journalctl" => new() { WithKeyword = ["-o", "--output"] },
        "find" => new() { HasWordOptions = true, WithKeyword = ["-type"] },
        "ip" => new() { HasVerb = true, HasWordOptions = true },
        "kill" or "pkill" => new() { HasWordOptions = true },
        "sbd" => new() { HasVerb = true, Valued = ["-d", "-w"] },
        "systemd-analyze" or "booth" or "nft" or "dlm_tool" or "apt-mark" => new() { HasVerb = true },
        "drbdsetup" or "lvm" or "dmsetup" => new() { HasVerb = true },
        _ => new(),
    };

    /// <summary>Returns the options and verbs among the arguments, and the command that the program runs in turn.</summary>
    public (List<string> Options, string[] Command) Read(string[] arguments)
    {
        var options = new List<string>();
        var rest = new Queue<string>(arguments);
        var operands = 0;
        var takesOptions = true;
        while (rest.TryDequeue(out var word))
        {
            if (word == "--")
            {
                takesOptions = false;
            }
            else if (takesOptions && word.StartsWith('-'))
            {
                options.AddRange(ReadOption(word, rest));
                if (word == "-exec") return (options, [.. rest]);
            }
            else if (operands == OperandsBeforeCommand)
            {
                return (options, [word, .. rest]);
            }
            else if (!HasVerb || word != TextTracer.Unknown)
            {
                if (operands == 0 && HasVerb && Regex.IsMatch(word, "^[a-z][a-z0-9-]*$")) options.Add(word);
                operands++;
            }
        }

        return (options, []);
    }

    private IEnumerable<string> ReadOption(string word, Queue<string> rest)
    {
        var name = Regex.Match(word, "^-+[A-Za-z0-9][A-Za-z0-9_-]*").Value;
        var value = word[name.Length..].TrimStart('=');
        if ((Valued.Contains(word) || WithKeyword.Contains(word)) && rest.Count > 0) value = rest.Dequeue();
        if (name.Length == 0) return [];
        if (WithKeyword.Contains(name)) return [$"{name} {Regex.Match(value, "^[A-Za-z,-]*")}".TrimEnd()];
        return HasWordOptions || name[1] == '-' ? [name] : name.Skip(1).Select(letter => $"-{letter}");
    }
}
