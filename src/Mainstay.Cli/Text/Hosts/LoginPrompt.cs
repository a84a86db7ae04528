using Mainstay.Hosts.Trust;
using Mainstay.Operations.Logins;

namespace Mainstay.Cli.Text.Hosts;

/// <summary>The dialogue of a login at a node agent.</summary>
internal static class LoginPrompt
{
    /// <summary>Completes the credentials from the terminal, or from the lines of a pipe.</summary>
    /// <param name="context">The streams.</param>
    /// <param name="user">The user, or null to ask for one.</param>
    /// <param name="password">The password, or null to ask for it.</param>
    public static HostCredentials AskCredentials(ToolContext context, string? user, string? password) => new(
        user ?? Ask(context, "Username", "-u", isSecret: false),
        password ?? Ask(context, "Password", "-p", isSecret: true));

    /// <summary>Prints that a login has succeeded.</summary>
    public static void PrintAuthorized(ToolContext context, KnownHost host) =>
        context.Out.WriteLine($"{host.Name}: Authorized");

    private static string Ask(ToolContext context, string what, string option, bool isSecret)
    {
        if (context.IsTyped)
        {
            context.Error.Write(what + ": ");
            if (isSecret) return ReadWithoutEcho(context);
        }

        return InputFile.ReadLine(context) ?? throw CommandFailure.Of(
            "answer-missing", $"{what:what} is missing: give {option:option}, or use 'mainstay host invite'");
    }

    /// <summary>Reads a line from the terminal without showing it.</summary>
    public static string ReadWithoutEcho(ToolContext context)
    {
        var typed = "";
        while (true)
        {
            var key = Console.ReadKey(intercept: true);
            if (key.Key == ConsoleKey.Enter) break;
            if (key.Key != ConsoleKey.Backspace) typed += key.KeyChar;
            else if (typed.Length > 0) typed = typed[..^1];
        }

        context.Error.WriteLine();
        InputFile.CheckTyped(typed);
        return typed;
    }
}
