using System.Globalization;
using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Reference;

/// <summary>
/// Reads constants from the product's source files. Reflection cannot do this, because the tests of the command line do
/// not load the daemons.
/// </summary>
internal static class ProductSource
{
    /// <summary>The text of a file such as <c>Node/NodeServer</c>, or of all files in a folder.</summary>
    public static string Read(string name)
    {
        var path = Path.Combine(Repository.Root, "src", "Mainstay." + name);
        return Directory.Exists(path) ? ReadFolder(path) : File.ReadAllText(path + ".cs");
    }

    /// <summary>The text of all source files.</summary>
    public static string ReadAll() => ReadFolder(Path.Combine(Repository.Root, "src"));

    /// <summary>The first group of each match, without duplicates.</summary>
    public static IEnumerable<string> Find(string source, string pattern) =>
        Regex.Matches(source, pattern).Select(match => match.Groups[1].Value).Distinct(StringComparer.Ordinal);

    /// <summary>The text of a constant such as <c>Platform/SecretsFolder.Usual</c>; null if it does not exist.</summary>
    public static string? Text(string constant) => Initializer(constant)?.Trim('"');

    /// <summary>The value of a constant such as <c>Node/NodeServer.ConnectionsMax</c>; null if it does not exist.</summary>
    public static long? Number(string constant)
    {
        if (Initializer(constant) is not { } expression) return null;
        var file = constant[..constant.LastIndexOf('.')];
        var words = expression.Split(' ');
        var value = Operand(words[0]);
        for (var index = 1; index < words.Length; index += 2)
        {
            var operand = Operand(words[index + 1]);
            value = words[index] switch
            {
                "*" => value * operand,
                "/" => value / operand,
                "<<" => value << (int?)operand,
                _ => throw new NotSupportedException($"{constant} = {expression}"),
            };
        }

        return value;

        long? Operand(string word) => char.IsAsciiDigit(word[0])
            ? long.Parse(word.Replace("_", "").TrimEnd('L'), CultureInfo.InvariantCulture)
            : Number($"{file}.{word}");
    }

    private static string? Initializer(string constant)
    {
        var dot = constant.LastIndexOf('.');
        var pattern = $@"\b\w+ {constant[(dot + 1)..]}(?: {{ get; init; }})? = ([^;]+);";
        return Find(Read(constant[..dot]), pattern).SingleOrDefault();
    }

    private static string ReadFolder(string path) =>
        string.Concat(Directory.GetFiles(path, "*.cs", SearchOption.AllDirectories).Select(File.ReadAllText));
}
