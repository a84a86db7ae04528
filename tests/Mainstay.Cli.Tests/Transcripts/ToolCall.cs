using System.Diagnostics;
using System.Text.RegularExpressions;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Transcripts;

/// <summary>A command line: variables, words in single quotes or without, and at the end <c>&lt; FILE</c>.</summary>
internal sealed partial class ToolCall
{
    private readonly Dictionary<string, string> _variables;
    private readonly List<string> _words;
    private readonly string _input = "";

    public ToolCall(string line, Dictionary<string, string> variables)
    {
        _variables = variables;
        _words = [.. Word().Matches(line).Select(word => word.Value.Replace("'", "", StringComparison.Ordinal))];
        for (; _words[0].Split('=', 2) is [var name, var value]; _words.RemoveAt(0))
        {
            if (value.Length > 0) variables[name] = value;
            else variables.Remove(name);
        }

        if (_words is not [.., "<", var file]) return;
        _input = File.ReadAllText(file);
        _words = _words[..^2];
    }

    public (int ExitCode, string Output) RunHere(object? agents = null)
    {
        using var output = new StringWriter();
        using var input = new StringReader(_input);
        var context = new ToolContext(_words[0], output, TextWriter.Null, input, _variables.GetValueOrDefault, TerminalFacts.OfProcess(_ => null))
        {
            Clock = Testing.RecordingTime.Clock,
            StandIns = [agents ?? NoAgents.Options],
        };
        return (ToolRegistry.Run(context, _words[1..]), output.ToString());
    }

    /// <summary>
    /// Runs pcs on the CIB file, with the given agents. Standard error comes first in the output, each line after a
    /// <c>!</c>.
    /// </summary>
    public (int ExitCode, string Output) RunWithErrors(object agents)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var context = new ToolContext(
            _words[0], output, error, TextReader.Null, _variables.GetValueOrDefault, TerminalFacts.Plain)
        {
            Clock = Testing.RecordingTime.Clock,
            StandIns = [agents],
        };
        var exitCode = ToolRegistry.Run(context, ["-f", _variables["CIB_file"], .. _words[1..]]);
        var errors = error.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => $"! {line}\n");
        return (exitCode, string.Concat(errors) + output);
    }

    public (int ExitCode, string Output) RunFrom(string folder)
    {
        var start = new ProcessStartInfo(Path.Combine(folder, _words[0]), _words[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        start.Environment["PATH"] = $"{folder}:{start.Environment["PATH"]}";
        foreach (var (name, value) in _variables) start.Environment[name] = value;
        using var process = Process.Start(start)!;
        process.BeginErrorReadLine();
        process.StandardInput.Write(_input);
        process.StandardInput.Close();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output);
    }

    [GeneratedRegex("(?:[^\\s']|'[^']*')+")]
    private static partial Regex Word();
}
