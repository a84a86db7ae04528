using Mainstay.Operations.Backups;

namespace Mainstay.Cli.Text.Hosts;

/// <summary>Gets the passphrase of a backup from a file, the terminal or a pipe. It is never an argument.</summary>
internal static class PassphrasePrompt
{
    /// <summary>The passphrase of an existing backup.</summary>
    public static string Read(ToolContext context, string? file)
    {
        if (ReadLine(context, file) is { Length: > 0 } passphrase) return passphrase;
        throw CommandFailure.Of(
            "passphrase-missing", "the passphrase is missing: put it on the first line of 'passphrase-file=PATH'");
    }

    /// <summary>The passphrase of a new backup. A person types it twice.</summary>
    public static string ReadNew(ToolContext context, string? file)
    {
        var passphrase = Read(context, file);
        BackupFile.CheckNewPassphrase(passphrase);
        if (file is null && context.IsTyped && Ask(context, "Passphrase again: ") != passphrase)
        {
            throw CommandFailure.Of("passphrases-differ", "the two passphrases differ: run the command again");
        }

        return passphrase;
    }

    private static string? ReadLine(ToolContext context, string? file)
    {
        if (file is null) return context.IsTyped ? Ask(context, "Passphrase: ") : InputFile.ReadLine(context);
        using var reader = new StringReader(InputFile.ReadText(context, file));
        return reader.ReadLine();
    }

    private static string Ask(ToolContext context, string prompt)
    {
        context.Error.Write(prompt);
        return LoginPrompt.ReadWithoutEcho(context);
    }
}
