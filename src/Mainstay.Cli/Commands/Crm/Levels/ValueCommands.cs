namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>What the commands of the form <c>OBJECT set|show|delete NAME [VALUE]</c> share.</summary>
internal static class ValueCommands
{
    /// <summary>What is wrong with arguments that fit none of the three forms.</summary>
    public static UsageMistake Mistake(string[] args)
    {
        if (args is [_, "set", _]) return new UsageMistake(Message.Of("crm-value-missing", "Missing value"));
        if (args.Length > 4)
        {
            return new UsageMistake(Message.Of("crm-argument-unexpected", $"Unexpected argument {args[4]:argument}"));
        }

        var hint = Suggestion.For(args[1], ["set", "show", "delete"]);
        return new UsageMistake(Message.Of("crm-verb-unknown", $"Bad usage: '{args[1]:word}'{hint:hint}"));
    }
}
