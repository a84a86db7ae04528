using System.Text;

namespace Mainstay.Cib.Tests;

/// <summary>XML as editors save it.</summary>
public sealed class EncodingTests
{
    [Theory]
    [InlineData("windows-1252", "windows-1252", "", "Café €")]
    [InlineData("ISO-8859-15", "ISO-8859-15", "", "Café €")]
    [InlineData("Shift_JIS", "Shift_JIS", "", "表示")]
    [InlineData("GB18030", "GB18030", "", "集群")]
    [InlineData("KOI8-R", "KOI8-R", "", "узел")]
    [InlineData("UTF8", "utf-8", "", "Café")]
    [InlineData("UTF-8", "utf-16", "\ufeff", "Café")]
    [InlineData("UTF-16", "utf-16BE", "", "Café")]
    [InlineData("UTF-16", "utf-8", "", "Café")]
    [InlineData("windows-1252", "utf-8", "\ufeff", "Café")]
    public void Text_is_read_as_it_was_written(string declared, string real, string mark, string text)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(real) ?? Encoding.GetEncoding(real);
        var bytes = encoding.GetBytes($"{mark}<?xml version=\"1.0\" encoding=\"{declared}\"?>\n<cib note=\"{text}\"/>");

        Assert.Equal(text, CibDocument.Parse(bytes).DocumentOrThrow().Root.Value("note"));
        Assert.Equal(text, CibDocument.ParseForPlanning(bytes).DocumentOrThrow().Root.Value("note"));
    }

    [Theory]
    [InlineData("\n<cib note=\"Café\"/>", "f:2: 0xE9 is no character in the encoding UTF-8")]
    [InlineData("<?xml version='1.0' encoding='ANSI'?><cib/>", "f:1: the encoding 'ANSI' is not known")]
    public void What_would_have_to_be_guessed_is_refused_with_its_cause(string text, string told) =>
        Assert.StartsWith(told, Assert.Single(CibDocument.Parse(Encoding.Latin1.GetBytes(text), "f").Problems).ToString());
}
