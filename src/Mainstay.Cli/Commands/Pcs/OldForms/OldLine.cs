using System.Xml.Linq;

namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>
/// A command line while an <see cref="OldForm"/> rewrites it: the command, its arguments and options.
/// </summary>
internal sealed class OldLine(PcsOptions options, int commandLength, Func<XDocument>? readCib)
{
    /// <summary>The options, and all words.</summary>
    public PcsOptions Options => options;

    /// <summary>The words that the form has matched.</summary>
    public string[] Command { get; private set; } = [.. options.Words.Take(commandLength)];

    /// <summary>A copy of the words after the command.</summary>
    public string[] Arguments
    {
        get => [.. options.Words.Skip(Command.Length)];
        set
        {
            options.Words.RemoveRange(Command.Length, options.Words.Count - Command.Length);
            options.Words.AddRange(value);
        }
    }

    /// <summary>The configuration. Only the forms of <see cref="ConfigurationRewrites"/> may ask for it.</summary>
    public XDocument Cib => readCib?.Invoke() ?? throw new InvalidOperationException("no configuration at this stage");

    /// <summary>Puts another command in front of the same arguments.</summary>
    public void Rename(string command)
    {
        options.Words.RemoveRange(0, Command.Length);
        Command = command.Split(' ');
        options.Words.InsertRange(0, Command);
    }

    /// <summary>Changes each argument by itself.</summary>
    public void ChangeArguments(Func<string, string> change) => Arguments = [.. Arguments.Select(change)];

    /// <summary>Gives a flag its present name.</summary>
    public void RenameFlag(string old, string today)
    {
        if (options.Remove(old)) options.Set(today, "");
    }

    /// <summary>
    /// Removes <c>--option VALUE</c>, however often it is given, and returns it as <c>name=VALUE</c>.
    /// </summary>
    public string[] TakeAsPairs(string option, string name) =>
        [.. options.Take(option).Select(value => $"{name}={value}")];

    /// <summary>Turns <c>--option VALUE</c> into the last argument <c>option=VALUE</c>.</summary>
    public void MoveToArguments(string option) => Arguments = [.. Arguments, .. TakeAsPairs(option, option)];
}
