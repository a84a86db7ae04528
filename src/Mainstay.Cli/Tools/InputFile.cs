using System.Text;
using System.Text.Unicode;

namespace Mainstay.Cli.Tools;

/// <summary>What a user gives a tool to read, as bytes: the reader of the format knows the encoding.</summary>
internal static class InputFile
{
    /// <summary>The name that stands for standard input.</summary>
    public const string StandardInput = "-";

    /// <summary>The content.</summary>
    public static byte[] Read(ToolContext context, string file)
    {
        if (file != StandardInput) return File.ReadAllBytes(file);
        if (context.In is not StreamReader reader) return Encoding.UTF8.GetBytes(context.In.ReadToEnd());
        using var content = new MemoryStream();
        reader.BaseStream.CopyTo(content);
        return content.ToArray();
    }

    /// <summary>
    /// The characters of a text that does not name its encoding: Unicode as editors save it, else Windows' western code page.
    /// </summary>
    /// <exception cref="CommandFailure">It is no text.</exception>
    public static string Decode(byte[] content, string source)
    {
        var unmarked = content switch
        {
            [> 0, 0, ..] => Encoding.Unicode,
            [0, > 0, ..] => Encoding.BigEndianUnicode,
            _ => Utf8.IsValid(content) ? Encoding.UTF8 : CodePagesEncodingProvider.Instance.GetEncoding(1252)!,
        };
        using var reader = new StreamReader(new MemoryStream(content), unmarked, detectEncodingFromByteOrderMarks: true);
        var text = reader.ReadToEnd().TrimEnd('\x1a');
        return text.Contains('\0') ? throw new CommandFailure($"{source} is no text: save it as UTF-8") : text;
    }

    /// <summary>What messages call it.</summary>
    public static string Title(string file) => file == StandardInput ? "standard input" : file;
}
