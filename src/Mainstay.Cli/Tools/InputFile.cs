using System.Text;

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

    /// <summary>What messages call it.</summary>
    public static string Title(string file) => file == StandardInput ? "standard input" : file;
}
