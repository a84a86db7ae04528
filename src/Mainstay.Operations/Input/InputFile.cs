using System.Text;
using System.Text.Unicode;

namespace Mainstay.Operations.Input;

/// <summary>Reads what a user gives a tool, within the limits that docs/reference/input.md states.</summary>
public static class InputFile
{
    /// <summary>The name that stands for standard input.</summary>
    public const string StandardInput = "-";

    /// <summary>The most bytes of an XML document or an archive.</summary>
    public const int FileSizeMax = 256 * Mebibyte;

    /// <summary>The most bytes of a text, such as a script for crm.</summary>
    public const int TextSizeMax = 64 * Mebibyte;

    /// <summary>The longest line of a text.</summary>
    public const int LineLengthMax = Mebibyte;

    private const int Mebibyte = 1 << 20;

    /// <summary>The bytes of a file or of standard input, for a reader that knows the encoding of its format.</summary>
    /// <exception cref="IOException">
    /// The input cannot be read, or is larger than <paramref name="sizeMax"/>.
    /// </exception>
    public static byte[] Read(OperationContext context, string file, int sizeMax = FileSizeMax) =>
        TextEncoding.Of(context).ConvertXml(ReadBytes(context, file, sizeMax), new TextPlace(Title(file)));

    /// <summary>The bytes of a CIB that the tools themselves rewrite. Valid UTF-8 there is their own output.</summary>
    /// <exception cref="IOException">The input cannot be read, or is too large.</exception>
    public static byte[] ReadWorkingCopy(OperationContext context, string file)
    {
        var content = ReadBytes(context, file, FileSizeMax);
        if (Utf8.IsValid(content)) return content;
        return TextEncoding.Of(context).ConvertXml(content, new TextPlace(Title(file)));
    }

    /// <summary>The bytes of a file.</summary>
    /// <exception cref="IOException">The file cannot be read, or is larger than <paramref name="sizeMax"/>.</exception>
    public static byte[] Read(string path, int sizeMax = FileSizeMax)
    {
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);
        return ReadToEnd(stream, sizeMax);
    }

    /// <summary>The bytes of a file or of standard input, exactly as they are.</summary>
    /// <exception cref="IOException">
    /// The input cannot be read, or is larger than <paramref name="sizeMax"/>.
    /// </exception>
    public static byte[] ReadBytes(OperationContext context, string file, int sizeMax)
    {
        if (context.StandIn<ScriptOnStandardInput>()?.Occupies(file) == true)
        {
            throw new InputRefusedException(
                Message.Of("input-carries-script", "the script itself comes from standard input: name a file"));
        }

        if (file != StandardInput) return Read(file, sizeMax);
        if (context.In is StreamReader reader) return ReadToEnd(reader.BaseStream, sizeMax);

        // A program has handed over characters. The byte order mark overrules what an XML declaration in them says.
        var text = context.In.ReadToEnd();
        var content = Encoding.UTF8.GetBytes(
            text.StartsWith("<?xml", StringComparison.Ordinal) ? '\uFEFF' + text : text);
        return content.Length > sizeMax ? throw TooLarge(sizeMax) : content;
    }

    /// <summary>The characters of a file or of standard input.</summary>
    /// <exception cref="CommandFailure">
    /// The input cannot be read, is too large, or is in an unknown encoding.
    /// </exception>
    public static string ReadText(OperationContext context, string file)
    {
        try
        {
            return Decode(context, ReadBytes(context, file, TextSizeMax), Title(file));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Of(
                "file-unreadable", $"cannot read '{Title(file):file}': {Reason(file, error):reason}");
        }
    }

    /// <summary>
    /// The characters of a text that the user has saved, in Unicode or in the encoding that the user names.
    /// </summary>
    /// <exception cref="CommandFailure">The bytes are no text in that encoding, or a line is too long.</exception>
    public static string Decode(OperationContext context, byte[] content, string source) =>
        Decode(TextEncoding.Of(context), content, TextPlace.Of(context, source));

    /// <summary>
    /// The characters of a text that Mainstay has written, and that another program may have changed.
    /// </summary>
    /// <exception cref="CommandFailure">The bytes are not Unicode, or a line is too long.</exception>
    public static string Decode(byte[] content, string source) =>
        Decode(TextEncoding.Unicode, content, new TextPlace(source));

    /// <summary>The lines of standard input, each as soon as it is complete.</summary>
    /// <exception cref="CommandFailure">A line is too long, or is in an unknown encoding.</exception>
    public static IEnumerable<string> Lines(OperationContext context) => context.In is StreamReader reader
        ? new StreamLines(reader.BaseStream, TextEncoding.Of(context), new TextPlace(Title(StandardInput))).Read()
        : Lines(context.In);

    /// <summary>The next line of standard input, such as the answer to a question; null at its end.</summary>
    /// <exception cref="CommandFailure">The line is too long, or is in an unknown encoding.</exception>
    public static string? ReadLine(OperationContext context)
    {
        if (context.In is not StreamReader reader) return context.In.ReadLine();
        var source = new TextPlace(Title(StandardInput));
        var lines = new StreamLines(reader.BaseStream, TextEncoding.Of(context), source, bufferSize: 1);
        return lines.Read().FirstOrDefault();
    }

    /// <summary>Refuses a line in which the console has replaced bytes. Their meaning is lost by then.</summary>
    /// <exception cref="CommandFailure">The line has a replacement character.</exception>
    public static void CheckTyped(string line)
    {
        if (!line.Contains('\uFFFD', StringComparison.Ordinal)) return;
        throw CommandFailure.Of(
            "crm-terminal-encoding", "the line has bytes that are not UTF-8: switch the terminal to UTF-8");
    }

    /// <summary>
    /// The lines of a text that has been decoded already. Only line feeds and carriage returns end a line, because
    /// values may contain Unicode's other separators.
    /// </summary>
    public static IEnumerable<string> Lines(TextReader reader)
    {
        while (reader.ReadLine() is { } line) yield return line;
    }

    /// <summary>What messages call a file.</summary>
    public static string Title(string file) => file == StandardInput ? "standard input" : file;

    /// <summary>Why a file could not be read.</summary>
    public static Message Reason(string file, Exception error)
    {
        if (error is InputRefusedException refusal) return refusal.Reason;
        if (Directory.Exists(file)) return Message.Of("input-is-directory", "it is a directory");
        return Message.Verbatim(error.Message);
    }

    /// <summary>The refusal of a line that is longer than <see cref="LineLengthMax"/>.</summary>
    public static CommandFailure LineTooLong() => CommandFailure.Of(
        "input-line-too-long",
        $"the line is longer than the limit of {LineLengthMax / Mebibyte:limit} MiB: "
        + $"check that this is the right file");

    /// <summary>The refusal of input that is larger than a limit.</summary>
    public static InputRefusedException TooLarge(int sizeMax) => new(Message.Of(
        "input-too-large",
        $"it is larger than the limit of {sizeMax / Mebibyte:limit} MiB: check that this is the right file"));

    private static string Decode(TextEncoding encoding, byte[] content, TextPlace place)
    {
        // DOS editors end a file with Ctrl-Z.
        var text = encoding.DecodeFile(content, place).TrimEnd('\x1a');

        // Programs write whole XML documents in one line.
        if (text.AsSpan().TrimStart().StartsWith('<')) return text;
        var number = 0;
        foreach (var line in Lines(new StringReader(text)))
        {
            number++;
            if (line.Length > LineLengthMax) throw (place with { Line = number }).Locate(LineTooLong());
        }

        return text;
    }

    private static byte[] ReadToEnd(Stream stream, int sizeMax)
    {
        // Pipes, devices and the files of /proc do not know their length.
        var length = stream.CanSeek ? stream.Length : 0;
        if (length > sizeMax) throw TooLarge(sizeMax);
        if (length == 0) return ReadInBlocks(stream, sizeMax);
        var content = GC.AllocateUninitializedArray<byte>((int)length);
        var count = stream.ReadAtLeast(content, content.Length, throwOnEndOfStream: false);
        return count == content.Length ? content : content[..count];
    }

    // A buffer that doubles would need three times the limit before it could refuse endless input.
    private static byte[] ReadInBlocks(Stream stream, int sizeMax)
    {
        const int BlockSize = 64 * 1024;
        var blocks = new List<byte[]>();
        var size = 0;
        while (size == blocks.Count * BlockSize)
        {
            var block = new byte[BlockSize];
            var count = stream.ReadAtLeast(block, BlockSize, throwOnEndOfStream: false);
            if (size == 0 && count == BlockSize && !block.AsSpan().ContainsAnyExcept((byte)0))
            {
                throw new InputRefusedException(
                    Message.Of(
                        "input-is-zeros", "it begins with nothing but zero bytes: check that this is the right file"));
            }

            blocks.Add(block);
            size += count;
            if (size > sizeMax) throw TooLarge(sizeMax);
        }

        var content = GC.AllocateUninitializedArray<byte>(size);
        for (var index = 0; index < blocks.Count; index++)
        {
            var rest = content.AsSpan(index * BlockSize);
            blocks[index].AsSpan(0, Math.Min(BlockSize, rest.Length)).CopyTo(rest);
        }

        return content;
    }
}
