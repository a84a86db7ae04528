using Mainstay.Api;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Text;

namespace Mainstay.Cli.Api.Changes;

/// <summary>A step whose command and options are known.</summary>
internal sealed record CheckedStep(CommandView Command, IReadOnlyList<string> Arguments, IReadOnlyDictionary<string, string> Options)
{
    /// <summary>The command's words.</summary>
    public string Name => Command.Command;

    /// <summary>Whether it removes resources. Only on the running cluster are they stopped first.</summary>
    public bool IsDeletion => Name is "resource delete" or "stonith delete";

    /// <summary>Whether it can be done on a draft and written with others.</summary>
    public bool IsDraftable => Command.IsEdit && !IsDeletion;

    /// <summary>Whether it changes the configuration, if only for a while.</summary>
    public bool NeedsVersion => Command.IsEdit || Name is "resource move" or "resource relocate run" or "resource relocate clear";

    /// <summary>The line to be run. Whatever the operands are, they stay operands.</summary>
    public IReadOnlyList<string> Line => CommandCatalog.IsNative(Name) ? [Name, .. Arguments]
        : [.. Options.SelectMany(Flag), "--", .. Name.Split(' '), .. Arguments];

    /// <summary>The same with another command, and without options that it has not.</summary>
    public CheckedStep As(string command, params IEnumerable<string> arguments)
    {
        var other = CommandCatalog.Resolve(ChangeStep.Of(command, arguments));
        var known = Options.Where(one => other.Command.Options.Contains(one.Key, StringComparer.Ordinal));
        return other with { Options = known.ToDictionary(StringComparer.Ordinal) };
    }

    /// <summary>The same with or without an option.</summary>
    public CheckedStep With(string option, bool isGiven) => this with
    {
        Options = Options.Where(one => one.Key != option).Concat(isGiven ? [new(option, "")] : []).ToDictionary(StringComparer.Ordinal),
    };

    /// <summary>The line to be typed, or for a log without secrets.</summary>
    public string Text(string program, bool masks)
    {
        // What the arguments of other tools mean is not known, and 'cluster run' takes a whole shell command.
        if (masks && (CommandCatalog.IsNative(Name) || Name == "cluster run")) return $"{Name} ...";
        var operands = Arguments.Select(word => masks ? Masked(word) : word);
        IEnumerable<string> words = CommandCatalog.IsPlanner(Name) ? ["mainstay", Name, .. operands]
            : CommandCatalog.IsNative(Name) ? [Name, .. operands]
            : Arguments.Any(word => word is ['-', ..]) ? [program, .. Flags(), "--", .. Name.Split(' '), .. operands]
            : [program, .. Name.Split(' '), .. operands, .. Flags()];
        return string.Join(' ', words.Select(ShellScript.Quote));
    }

    // What stands before the '=' of a URL is no name, and may hold a password itself.
    private static string Masked(string word)
    {
        if (word.Split('=', 2) is not [var name, var value] || name.Contains("://", StringComparison.Ordinal))
        {
            return EmbeddedSecrets.Hide(word);
        }

        return $"{name}={(name == "invitation" ? SecretMask.Mask : SecretMask.Hide(name, value))}";
    }

    private static IEnumerable<string> Flag(KeyValuePair<string, string> option) => option switch
    {
        ([_], var value) => [PcsOptions.Dashed(option.Key), value],
        (_, "") => ["--" + option.Key],
        _ => [$"--{option.Key}={option.Value}"],
    };

    // Typed without its password, a command asks for it: that keeps it off the screen and out of the shell's history.
    private IEnumerable<string> Flags() => Options.Where(one => one.Key != "p").SelectMany(Flag);
}
