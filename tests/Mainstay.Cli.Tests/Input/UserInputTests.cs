using System.Text;
using Mainstay.Cli.Tests.Crm;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Input;

namespace Mainstay.Cli.Tests.Input;

/// <summary>
/// Encodings and limits. In these tests a string of bytes is written with one character for each byte.
/// </summary>
public sealed class UserInputTests : IDisposable
{
    private const string DataInGbk = "\u00ca\u00fd\u00be\u00dd";
    private const string DataInUtf8 = "\u00e6\u0095\u00b0\u00e6\u008d\u00ae";

    // 目录 in GBK is also valid UTF-8.
    private const string FolderInGbk = "\u00c4\u00bf\u00c2\u00bc";
    private const string Script = $"primitive a Dummy\nprimitive b Dummy params state=/{DataInGbk}\n";

    private readonly CrmConsole _console = new();
    private readonly StringWriter _error = new();

    public void Dispose()
    {
        _console.Dispose();
        _error.Dispose();
    }

    [Theory]
    [InlineData("LANG=zh_CN.GBK", DataInGbk, "数据")]
    [InlineData("LANG=C LC_CTYPE=zh_CN.gb18030", DataInGbk, "数据")]
    [InlineData("LC_CTYPE=C.UTF-8 LC_ALL=zh_CN.GB2312", DataInGbk, "数据")]
    [InlineData("LC_ALL=C.UTF-8 MAINSTAY_ENCODING=cp936", DataInGbk, "数据")]
    [InlineData("LANG=de_DE.iso885915@euro", "\u00a4", "€")]
    [InlineData("LANG=ja_JP.eucjp", "\u00c6\u00fc", "日")]
    [InlineData("LANG=zh_CN.GBK", DataInUtf8, "数据")]
    [InlineData("LANG=de_DE.ISO-8859-1", "\u00c3\u00bc", "ü")]
    [InlineData("LANG=zh_CN.GBK OCF_RESOURCE_INSTANCE=a", "\u00c3\u00bc", "ü")]
    public void Files_and_arguments_are_read_in_the_named_encoding(string variables, string bytes, string expected)
    {
        var context = Context("crm", variables);
        Assert.Equal(expected, InputFile.ReadText(context, _console.Write("text", Bytes(bytes))));
        Assert.Equal(["", expected], ProcessArguments.Decode(context, Bytes($"dotnet\0crm\0\0{bytes}\0"), count: 2));
        Assert.Equal("", _error.ToString());
    }

    [Fact]
    public void Text_that_fits_both_the_locale_and_utf8_follows_the_locale_with_a_warning()
    {
        Assert.Equal(
            ["目录"], ProcessArguments.Decode(Context("crm", "LANG=zh_CN.GBK"), Bytes($"crm\0{FolderInGbk}\0"), 1));
        Assert.Contains("also valid UTF-8", _error.ToString());
    }

    [Theory]
    [InlineData("", "argument 2: 0xCA is not a character in the encoding UTF-8")]
    [InlineData("LANG=zh_CN.GBK LC_ALL=C", "argument 2: 0xCA is not a character in the encoding UTF-8")]
    [InlineData("MAINSTAY_ENCODING=GKB", "the encoding 'GKB' is not known")]
    public void An_argument_in_an_unknown_encoding_is_refused(string variables, string expected)
    {
        var failure = Assert.Throws<CommandFailure>(
            () => ProcessArguments.Decode(Context("pcs", variables), Bytes($"pcs\0a\0{DataInGbk}\0"), count: 2));
        Assert.Contains(expected, failure.Message);
    }

    [Theory]
    [InlineData("-f - configure")]
    [InlineData("-f FILE configure")]
    [InlineData("configure load update FILE")]
    [InlineData("configure load update -")]
    public void A_script_in_an_unknown_encoding_changes_nothing(string line)
    {
        Assert.Equal(1, RunCrm(line, "", Bytes(Script)));
        Assert.Matches("line 2: 0xCA is not a character in the encoding UTF-8: save it as UTF-8", _error.ToString());
        Assert.Empty(_console.Resources);
    }

    [Theory]
    [InlineData("-f - configure")]
    [InlineData("-f FILE configure")]
    [InlineData("configure load update FILE")]
    [InlineData("configure load update -")]
    public void A_script_is_read_in_the_encoding_of_the_locale(string line)
    {
        Assert.Equal(0, RunCrm(line, "LANG=zh_CN.GBK", Bytes(Script)));
        Assert.Contains("\"/数据\"", _console.Configuration.ToString());
    }

    [Fact]
    public void A_pipe_may_carry_utf16()
    {
        // The second byte of 上 is a line feed.
        byte[] script = [.. Encoding.Unicode.Preamble,
            .. Encoding.Unicode.GetBytes("primitive a Dummy state=上\r\ngroup g a")];
        Assert.Equal(0, RunCrm("-f - configure", "", script));
        Assert.Contains("\"上\"", _console.Configuration.Descendants("group").Single().ToString());
    }

    [Theory]
    [InlineData("", "LANG=zh_CN.GBK")]
    [InlineData("<?xml version='1.0' encoding='GBK'?>", "LANG=de_DE.ISO-8859-1")]
    public void Xml_is_read_as_its_declaration_or_else_the_locale_says(string declaration, string variables)
    {
        var xml = Bytes($"{declaration}<primitive id='a' class='lsb' type='a' description='{DataInGbk}'/>");
        Assert.Equal(0, ToolRegistry.Run(Context("cibadmin", variables, xml), ["-C", "-o", "resources", "-p"]));
        Assert.Contains("\"数据\"", _console.Configuration.ToString());
        Assert.Contains("'数据'", InputFile.ReadText(Context("mainstay", variables, xml), "-"));
    }

    [Theory]
    [InlineData("crm -f FILE", "limit of 64 MiB")]
    [InlineData("crm configure load update FILE", "limit of 64 MiB")]
    [InlineData("pcs -f FILE status", "limit of 256 MiB")]
    [InlineData("crm_verify -x FILE", "limit of 256 MiB")]
    [InlineData("cibadmin -R -x FILE", "limit of 256 MiB")]
    [InlineData("crm configure load update /dev/zero", "nothing but zero bytes")]
    public void A_disk_image_is_refused_before_it_is_read(string line, string expected)
    {
        const int ImageSize = 400 << 20;
        using (var image = File.Create(_console.PathOf("image"))) image.SetLength(ImageSize);
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.NotEqual(0, _console.Run(line.Replace("FILE", _console.PathOf("image"), StringComparison.Ordinal)));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, ImageSize / 20);
        Assert.Contains(expected, _console.Error);
    }

    [Fact]
    public void An_endless_device_is_read_only_up_to_the_limit() =>
        Assert.Throws<InputRefusedException>(() => InputFile.Read("/dev/urandom", sizeMax: 1 << 20));

    [Theory]
    [InlineData("-f - configure")]
    [InlineData("configure load update FILE")]
    public void A_line_beyond_the_limit_is_refused(string line)
    {
        var script = Bytes($"primitive a Dummy\n# {new string('x', InputFile.LineLengthMax + 1)}\n");
        Assert.Equal(1, RunCrm(line, "", script));
        Assert.Contains("line 2: the line is longer than the limit of 1 MiB", _error.ToString());
        Assert.Empty(_console.Resources);
    }

    private static byte[] Bytes(string bytes) => Encoding.Latin1.GetBytes(bytes);

    private int RunCrm(string line, string variables, byte[] script)
    {
        var file = _console.Write("script", script);
        return ToolRegistry.Run(
            Context("crm", variables, script), line.Replace("FILE", file, StringComparison.Ordinal).Split(' '));
    }

    private ToolContext Context(string tool, string variables, byte[]? input = null)
    {
        var values = variables.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(pair => pair.Split('='))
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        var context = _console.Context(tool, TextWriter.Null, _error, new StreamReader(new MemoryStream(input ?? [])));
        return context.With(name => values.GetValueOrDefault(name) ?? context.Environment(name));
    }
}
