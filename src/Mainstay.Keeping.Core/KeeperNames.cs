namespace Mainstay.Keeping.Core;

/// <summary>The rules for the name of a resource that has keepers.</summary>
public static class KeeperNames
{
    /// <summary>The longest name of a database or a volume. It is a part of a socket's path.</summary>
    public const int LengthMax = 48;

    /// <summary>Whether a name is fit for a database or a volume. It becomes a resource's id and a file's name.</summary>
    public static bool IsValid(string? name) =>
        name is { Length: > 0 and <= LengthMax } && char.IsAsciiLetter(name[0])
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or '.');

    /// <summary>The node attribute with the promotion score.</summary>
    public static string ScoreAttribute(string resource) => $"master-{resource}";
}
