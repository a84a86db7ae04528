using System.Text;
using System.Text.Unicode;

namespace Mainstay.Operations.Input;

/// <summary>
/// Turns bytes into characters. Text is Unicode unless the user names another encoding, and bytes that fit no character
/// are refused (docs/reference/input.md, "Encodings").
/// </summary>
public sealed class TextEncoding
{
    /// <summary>The variable that names the encoding of input. It counts before the locale.</summary>
    public const string Variable = "MAINSTAY_ENCODING";

    private const string Utf8Name = "UTF-8";
    private const int Gb18030CodePage = 54936;

    private static readonly string[] s_localeVariables = ["LC_ALL", "LC_CTYPE", "LANG"];

    private readonly OperationContext? _user;
    private bool _hasWarned;

    private TextEncoding(OperationContext? user) => _user = user;

    /// <summary>The encoding of text that has to be Unicode.</summary>
    public static TextEncoding Unicode { get; } = new(user: null);

    private bool IsNamedByVariable => _user?.Environment(Variable) is { Length: > 0 };

    /// <summary>
    /// The encoding of a caller's text. The locale of a daemon says nothing about the text of an API request.
    /// </summary>
    public static TextEncoding Of(OperationContext context) =>
        context.ReportSink is null ? new TextEncoding(context) : Unicode;

    /// <summary>Whether a text is in UTF-16 or UTF-32.</summary>
    public static bool IsWide(ReadOnlySpan<byte> beginning) => Marked(beginning) is not (null or Utf8Name);

    /// <summary>Decodes a whole file. Its byte order mark or XML declaration counts before the environment.</summary>
    /// <exception cref="CommandFailure">The bytes are no text in the encoding.</exception>
    public string DecodeFile(ReadOnlySpan<byte> content, TextPlace source)
    {
        var place = source with { Line = 1 };
        if (Marked(content) is { } marked) return Decode(content, marked, place).TrimStart('\uFEFF');
        if (EncodingNames.OfXml(content) is not { } declared) return DecodePart(content, place);
        return Decode(content, EncodingNames.IsUnicode(declared) ? Utf8Name : declared, place);
    }

    /// <summary>Decodes bytes that cannot name their own encoding, such as an argument or a line of a pipe.</summary>
    /// <exception cref="CommandFailure">The bytes are no text in the encoding.</exception>
    public string DecodePart(ReadOnlySpan<byte> bytes, TextPlace place)
    {
        if (Ascii.IsValid(bytes) || Named() is not { } name) return Decode(bytes, Utf8Name, place);
        if (!Utf8.IsValid(bytes)) return Decode(bytes, name, place);
        RequireKnownVariable(name, place);
        var unicode = Decode(bytes, Utf8Name, place);
        if (OtherReading(bytes, unicode, name) is not { } other) return unicode;
        if (IsWholeCib(unicode))
        {
            // The daemons write whole CIBs too, and they know nothing of the reader's locale.
            _user!.Emit(new TextPlace(place.Source).Locate(Report.Warning(
                "cib-encoding-ambiguous",
                $"the CIB is read as UTF-8, but it is also valid {name:encoding}: name its encoding in an XML "
                + $"declaration")));
            return unicode;
        }

        WarnOfAmbiguity(name, place);
        return other;
    }

    /// <summary>
    /// A text that Mainstay prints and may have to read back. It gets a byte order mark if one of its lines would
    /// otherwise be read in the encoding that the user names.
    /// </summary>
    public string MarkIfAmbiguous(string text)
    {
        if (Ascii.IsValid(text) || Named() is not { } name) return text;
        var isAmbiguous = text.Split('\n').Any(
            line => !Ascii.IsValid(line) && OtherReading(Encoding.UTF8.GetBytes(line), line, name) is not null);
        return isAmbiguous ? '\uFEFF' + text : text;
    }

    /// <summary>
    /// Converts an XML document that declares no encoding from the one that the user names. All other content stays as
    /// it is.
    /// </summary>
    /// <exception cref="CommandFailure">The user names an unknown encoding.</exception>
    public byte[] ConvertXml(byte[] content, TextPlace source)
    {
        var isXml = content.AsSpan().TrimStart(" \t\r\n"u8).StartsWith("<"u8) && Marked(content) is null;
        if (!isXml || Named() is not { } name) return content;
        if (EncodingNames.OfXml(content) is not null || Ascii.IsValid(content)) return content;
        if (Utf8.IsValid(content)) return Encoding.UTF8.GetBytes(DecodePart(content, source));
        RequireKnownVariable(name, source);

        // The XML reader refuses what cannot be converted, and names the line.
        return TryDecode(content, EncodingNames.FindStrict(name)) is { } text ? Encoding.UTF8.GetBytes(text) : content;
    }

    private static bool IsWholeCib(string text)
    {
        var rest = text.AsSpan().TrimStart();
        if (rest.StartsWith("<?xml", StringComparison.Ordinal)) rest = rest[(rest.IndexOf('>') + 1)..].TrimStart();
        return rest.StartsWith("<cib ", StringComparison.Ordinal);
    }

    // The code pages give private-use characters for bytes that they do not know, such as those of Big5-HKSCS.
    private static bool HasUndefinedCharacter(string text, Encoding encoding) =>
        encoding.CodePage != Gb18030CodePage && !EncodingNames.IsUnicode(encoding.WebName)
        && text.AsSpan().ContainsAnyInRange('\ue000', '\uf8ff');

    private static CommandFailure UnknownEncoding(string name, TextPlace place) =>
        new TextPlace(place.Source).Locate(CommandFailure.Of(
            "input-encoding-unknown",
            $"the encoding '{name:encoding}' is not known: use UTF-8, or name another as in "
            + $"{Variable:variable}=GBK"));

    // Text without a byte order mark begins with an ASCII character in all of our formats.
    private static string? Marked(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [0xef, 0xbb, 0xbf, ..] => Utf8Name,
        [0xff, 0xfe, 0, 0, ..] or [> 0 and < 0x80, 0, 0, 0, ..] => "UTF-32",
        [0, 0, 0xfe, 0xff, ..] or [0, 0, 0, > 0 and < 0x80, ..] => "UTF-32BE",
        [0xff, 0xfe, ..] or [> 0 and < 0x80, 0, ..] => "UTF-16",
        [0xfe, 0xff, ..] or [0, > 0 and < 0x80, ..] => "UTF-16BE",
        _ => null,
    };

    private static string? TryDecode(ReadOnlySpan<byte> bytes, Encoding? encoding)
    {
        try
        {
            if (encoding is null) return null;
            var text = encoding.GetString(bytes);
            return HasUndefinedCharacter(text, encoding) ? null : text;
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }

    private static string Decode(ReadOnlySpan<byte> bytes, string name, TextPlace place)
    {
        var encoding = name == Utf8Name
            ? new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true)
            : EncodingNames.FindStrict(name);
        if (encoding is null) throw UnknownEncoding(name, place);
        try
        {
            var text = encoding.GetString(bytes);
            if (HasUndefinedCharacter(text, encoding))
            {
                throw new TextPlace(place.Source).Locate(CommandFailure.Of(
                    "input-character-undefined",
                    $"the text has a character of {name:encoding} that Mainstay cannot convert: convert the text to "
                    + $"UTF-8 with iconv"));
            }

            if (!text.Contains('\0', StringComparison.Ordinal)) return text;
            throw CommandFailure.Of(
                "input-is-no-text", $"{place.Source ?? "the input":file} is not text: save it as UTF-8");
        }
        catch (DecoderFallbackException error)
        {
            var linesBefore = bytes[..Math.Clamp(error.Index, 0, bytes.Length)].Count((byte)'\n');
            var unknown = Convert.ToHexString(error.BytesUnknown ?? []);
            throw (place with { Line = place.Line + linesBefore }).Locate(NoCharacter(unknown, name, place));
        }
    }

    private static CommandFailure NoCharacter(string bytes, string encoding, TextPlace place) => place.Line is null
        ? CommandFailure.Of(
            "argument-not-in-encoding",
            $"0x{bytes:bytes} is not a character in the encoding {encoding:encoding}: switch the terminal or the script to UTF-8, "
            + $"or name its encoding as in {Variable:variable}=GBK")
        : CommandFailure.Of(
            "input-not-in-encoding",
            $"0x{bytes:bytes} is not a character in the encoding {encoding:encoding}: save it as UTF-8, "
            + $"or name its encoding as in {Variable:variable}=GBK");

    private void RequireKnownVariable(string name, TextPlace place)
    {
        if (IsNamedByVariable && EncodingNames.FindStrict(name) is null) throw UnknownEncoding(name, place);
    }

    private void WarnOfAmbiguity(string name, TextPlace place)
    {
        if (_hasWarned) return;
        _hasWarned = true;
        var warning = IsNamedByVariable
            ? Report.Warning(
                "input-encoding-overridden",
                $"the text is read as {name:encoding}, as set by {Variable:variable}, but it is also valid UTF-8: check the result")
            : Report.Warning(
                "input-encoding-ambiguous",
                $"the text is read as {name:encoding}, as the locale says, but it is also valid UTF-8: "
                + $"set {Variable:variable} to the encoding that it has");
        _user!.Emit(new TextPlace(place.Source).Locate(warning));
    }

    /// <summary>
    /// What valid UTF-8 means in the named encoding, if the user may have meant that. Short Chinese words in GBK are
    /// sometimes valid UTF-8, but practically never with characters of three bytes. Mainstay prints UTF-8 in every
    /// locale, and has to read that back.
    /// </summary>
    private string? OtherReading(ReadOnlySpan<byte> bytes, string unicode, string name)
    {
        const char LastOfTwoBytes = '\u07ff';
        if (unicode.AsSpan().ContainsAnyExceptInRange('\0', LastOfTwoBytes) || AgentCaller.IsCalling(_user!))
        {
            return null;
        }

        return EncodingNames.FindStrict(name) is { IsSingleByte: false } encoding ? TryDecode(bytes, encoding) : null;
    }

    /// <summary>The encoding that the user names, unless it is Unicode.</summary>
    private string? Named()
    {
        if (_user is null) return null;
        var name = _user.Environment(Variable);
        if (string.IsNullOrEmpty(name))
        {
            var locale = s_localeVariables.Select(_user.Environment).FirstOrDefault(
                value => !string.IsNullOrEmpty(value));
            name = EncodingNames.OfLocale(locale ?? "");
        }

        return name is null || EncodingNames.IsUnicode(name) ? null : name;
    }
}
