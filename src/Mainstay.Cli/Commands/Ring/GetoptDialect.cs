namespace Mainstay.Cli.Commands.Ring;

/// <summary>Options as Corosync's tools read them, by getopt(3).</summary>
internal sealed class GetoptDialect(string program, bool hasLongNames) : OptionDialect
{
    public override bool AllowsEqualsAfterLetter => false;

    /// <summary>Reads arguments; a letter is the name of its option.</summary>
    /// <param name="program">Name of the program, for errors.</param>
    /// <param name="letters">Letters, each followed by a colon where it takes a value.</param>
    /// <param name="longNames">Long options without a value, no two with the same first letter.</param>
    /// <param name="args">The arguments.</param>
    public static GivenOptions Read(string program, string letters, IReadOnlyList<string> longNames, IReadOnlyList<string> args)
    {
        var known = letters.Where(letter => letter != ':')
            .Select(letter => letters.Contains(letter + ":", StringComparison.Ordinal) ? Option.Valued("", letter) : new(letter, ""))
            .Concat(longNames.Select(name => Option.Flag(name)));
        return OptionReader.Read([.. known], args, new GetoptDialect(program, longNames.Count > 0));
    }

    public override bool Means(string typed, Option option) => option.Long.StartsWith(typed, StringComparison.Ordinal);

    public override string Unknown(string typed, IReadOnlyList<Option> known) =>
        hasLongNames && typed.Length > 2 ? $"{program}: unrecognized option '{typed}'" : $"{program}: invalid option -- '{typed[1]}'";

    public override string LacksValue(string typed) => $"{program}: option requires an argument -- '{typed[1]}'";

    public override string TakesNoValue(string typed) => $"{program}: option '{typed}' doesn't allow an argument";
}
