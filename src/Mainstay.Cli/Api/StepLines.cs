using Mainstay.Cib.Secrets;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Operations.Changes;

namespace Mainstay.Cli.Api;

/// <summary>Turns the steps of a change into command lines.</summary>
internal static class StepLines
{
    /// <summary>The words that run a step. An operand stays an operand, even if it looks like an option.</summary>
    public static IReadOnlyList<string> Words(CheckedStep step) => CommandCatalog.DeclarationOf(step) is PcsCommand
        ? [.. step.Options.SelectMany(OptionWords), "--", .. step.Name.Split(' '), .. step.Arguments]
        : [step.Name, .. step.Arguments];

    /// <summary>The line that a person would type, or the line for a log without secrets.</summary>
    public static string Text(CheckedStep step, string program, bool masksSecrets)
    {
        // Secrets can be recognised only in the arguments of the pcs grammar.
        var declaration = CommandCatalog.DeclarationOf(step);
        if (masksSecrets && declaration is not PcsCommand { PassesArgumentsOn: false }) return $"{step.Name} ...";
        var operands = masksSecrets ? step.Arguments.Select(Masked) : step.Arguments;
        if (declaration is PcsCommand { PublicOperands: { } isPublic })
        {
            operands = operands.Select(word => isPublic(word) ? word : Hidden(word));
        }

        var name = step.Name.Split(' ');

        // Typed without its password, a command asks for it. That keeps it off the screen and out of the history.
        var options = step.Options.Where(option => option.Key != "p")
            .Select(option => masksSecrets ? KeyValuePair.Create(option.Key, EmbeddedSecrets.Hide(option.Value)) : option)
            .SelectMany(OptionWords);
        IEnumerable<string> words = declaration switch
        {
            OwnCommand => ["mainstay", step.Name, .. operands],
            NativeCommand => [step.Name, .. operands],
            _ when step.Arguments.Any(word => word is ['-', ..]) => [program, .. options, "--", .. name, .. operands],
            _ => [program, .. name, .. operands, .. options],
        };
        return ShellScript.Words(words);
    }

    private static string Hidden(string word) =>
        word.Split('=', 2) is [var name, _] && name.All(char.IsAsciiLetterLower) ? $"{name}={SecretMask.Mask}" : SecretMask.Mask;

    private static bool IsPlainName(string name) => name.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_' or '.' or '#');

    // What stands before the '=' of a URL or a shell command is no name, and may hold a secret itself.
    private static string Masked(string word)
    {
        if (word.Split('=', 2) is not [var name, var value] || !IsPlainName(name)) return RecipientUrl.Hide(word);
        var masked = name switch
        {
            "invitation" => SecretMask.Mask,
            "value" => RecipientUrl.Hide(value),
            _ => SecretMask.Hide(name, value),
        };
        return $"{name}={masked}";
    }

    private static IEnumerable<string> OptionWords(KeyValuePair<string, string> option) => option switch
    {
        ([_], var value) => [PcsOptions.Dashed(option.Key), value],
        (_, "") => ["--" + option.Key],

        // A step has each option only once.
        (var name, var paths) when PcsOptions.IsForPaths(name) => paths.Split(',').Select(path => $"--{name}={path}"),
        _ => [$"--{option.Key}={option.Value}"],
    };
}
