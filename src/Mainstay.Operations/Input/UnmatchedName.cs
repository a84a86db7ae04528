namespace Mainstay.Operations.Input;

/// <summary>An unknown name in a command that scripts expect to succeed.</summary>
public static class UnmatchedName
{
    /// <summary>Says why the answer is empty, and suggests the most similar known name.</summary>
    public static Report Warning(string name, IEnumerable<string> known) =>
        Report.Warning("name-unmatched", $"nothing has the name '{name:name}'{Suggestion.For(name, known):hint}");
}
