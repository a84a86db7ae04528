using System.Text;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>Loads definitions for <c>mainstay apply</c> and the API. No preference of crm applies to them.</summary>
internal static class DefinitionUpdate
{
    /// <summary>Creates or replaces the objects that a text defines, in the draft of a context.</summary>
    /// <returns>Whether it has succeeded. The context has received the reports.</returns>
    public static bool TryLoad(ToolContext context, string text, bool isXml, bool isForced)
    {
        using var shell = new CrmShell(context, new GivenOptions()) { IsForced = isForced };
        new Interpreter(shell).Guard(() =>
        {
            var definitions = TextCommands.Read(shell, BytesOf(text), InputFile.Title(InputFile.StandardInput), isXml, isUsersFile: true);
            TextCommands.Take(shell, definitions, isAdding: true, scope: []);
            if (shell.HasChanges) Commit.WriteStrictly(shell);
            else DraftChecks.WarnOfOverridden(shell);
        });
        return !shell.Reporter.HasFailed;
    }

    // The text is decoded already. The byte order mark overrules the encoding that an XML declaration in it names.
    private static byte[] BytesOf(string text) =>
        Encoding.UTF8.GetBytes(text.StartsWith("<?xml", StringComparison.Ordinal) ? '\uFEFF' + text : text);
}
