namespace Mainstay.Cli.Commands.Crm;

/// <summary>
/// Messages. Errors go to standard error, warnings and information to standard output (spec/crmsh.md section 2). What crmsh does not say
/// goes to standard error too, so that scripts read what they know.
/// </summary>
internal sealed class Reporter(ToolContext context, Screen screen)
{
    private readonly HashSet<string> _remarks = new(StringComparer.Ordinal);

    /// <summary>The line of a script that is being run.</summary>
    public int? Line { get; set; }

    /// <summary>Whether a command has failed.</summary>
    public bool HasFailed { get; set; }

    /// <summary>Information.</summary>
    public void Info(string message) => context.Out.WriteLine($"{screen.Paint("INFO", Screen.Green)}: {message}");

    /// <summary>A warning, with what may have been meant.</summary>
    public void Warning(string message, string hint = "")
    {
        context.Out.WriteLine($"{screen.Paint("WARNING", Screen.Yellow)}: {message}");
        if (hint.Length > 0) context.Error.WriteLine("   " + hint);
    }

    /// <summary>A warning of our own. Several checks may find the same thing; it is said once.</summary>
    public void Remark(string message)
    {
        if (_remarks.Add(message)) context.Error.WriteLine($"{screen.Paint("WARNING", Screen.Yellow)}: {message}");
    }

    /// <summary>Errors; whether the command fails is the caller's to say.</summary>
    public void Error(IEnumerable<string> messages)
    {
        foreach (var message in messages)
        {
            context.Error.WriteLine($"{screen.Paint("ERROR", Screen.Red)}: {(Line is null ? "" : $"line {Line}: ")}{message}");
        }
    }

    /// <summary>The errors of a command that has failed.</summary>
    public void Fail(IEnumerable<string> messages)
    {
        HasFailed = true;
        Error(messages);
    }
}
