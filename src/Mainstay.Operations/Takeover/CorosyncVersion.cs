using System.Text.RegularExpressions;

namespace Mainstay.Operations.Takeover;

/// <summary>Reads Corosync's version from the output of <c>corosync -v</c> or of a package manager.</summary>
internal static partial class CorosyncVersion
{
    [GeneratedRegex(@"\d+\.\d+(?:\.\d+)?", RegexOptions.NonBacktracking)]
    private static partial Regex Number { get; }

    public static Version? In(string? text) => Version.TryParse(Number.Match(text ?? "").Value, out var version) ? version : null;
}
