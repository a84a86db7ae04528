using System.Text;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Input;

/// <summary>Text that could be read in two ways is never changed in silence.</summary>
public sealed class AmbiguousTextTests : IDisposable
{
    // These are the bytes of 目录 in GBK. They are also valid UTF-8.
    private const string FolderInGbk = "\u00c4\u00bf\u00c2\u00bc";

    private readonly ByteConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Theory]
    [InlineData("LANG=zh_CN.GBK")]
    [InlineData("MAINSTAY_ENCODING=GBK")]
    public void Ambiguous_text_is_read_in_the_named_encoding_with_a_warning(string variables)
    {
        _console.Variables = variables;
        _console.Do("crm configure load update -", ByteConsole.Bytes($"primitive a Dummy state={FolderInGbk}"));
        Assert.Contains("目录", _console.Configuration);
        Assert.Contains("also valid UTF-8", _console.Error);
    }

    [Theory]
    [InlineData("crm configure save -", "crm configure load replace -")]
    [InlineData("crm configure show", "crm configure load update -")]
    [InlineData("crm configure save xml -", "crm configure load xml replace -")]
    [InlineData("cibadmin -Q -o resources", "cibadmin -R -o resources -p")]
    [InlineData("pcs cluster cib scope=resources", "cibadmin -R -o resources -p")]
    [InlineData("mainstay export", "mainstay apply --prune -")]
    public void Saved_text_reads_back_unchanged(string save, string load)
    {
        _console.Do("crm configure primitive a Dummy params state=/srv/müller");
        _console.Do(save);
        Assert.NotEqual('\uFEFF', _console.Output[0]);

        _console.Variables = "LANG=zh_CN.GBK";
        _console.Do(save);
        _console.Do(load, Encoding.UTF8.GetBytes(_console.Output));
        Assert.DoesNotContain("UTF-8", _console.Error);
        Assert.Contains("/srv/müller", _console.Configuration);
    }

    [Theory]
    [InlineData("pcs -f mü.xml status")]
    [InlineData("cibadmin -R --xml-file=mü.xml")]
    [InlineData("crm configure save xml mü.xml")]
    [InlineData("mainstay apply mü.crm")]
    public void A_file_name_means_its_bytes(string line)
    {
        _console.Variables = "LANG=zh_CN.GBK";
        Assert.Equal(line.Split(' ')[1..], Decode(Encoding.UTF8.GetBytes(line)));
        Assert.Equal("", _console.Error);

        var failure = Assert.Throws<CommandFailure>(() => Decode(ByteConsole.Bytes(line)));
        Assert.Contains("the file name is not UTF-8", failure.Message);
    }

    [Fact]
    public void Ambiguous_xml_is_read_in_the_named_encoding()
    {
        _console.Variables = "MAINSTAY_ENCODING=GBK";
        var xml = ByteConsole.Bytes($"<primitive id='a' class='lsb' type='a' description='{FolderInGbk}'/>");
        _console.Do($"cibadmin -C -o resources -x {_console.Plain.Write("a.xml", xml)}");
        Assert.Contains("目录", _console.Configuration);
        Assert.Contains("also valid UTF-8", _console.Error);
    }

    [Fact]
    public void An_ambiguous_whole_cib_stays_utf8_with_a_warning()
    {
        _console.Do("crm configure primitive a Dummy params state=/srv/müller");
        _console.Variables = "MAINSTAY_ENCODING=GBK";
        _console.Do("crm configure load xml replace -", File.ReadAllBytes(_console.Plain.PathOf("cib.xml")));
        Assert.Contains("/srv/müller", _console.Configuration);
        Assert.Contains("the CIB is read as UTF-8", _console.Error);
    }

    [Theory]
    [InlineData("MAINSTAY_ENCODING=GKB", FolderInGbk, "the encoding 'GKB' is not known")]
    [InlineData("LANG=zh_HK.Big5-HKSCS", "\u009d\u00ef", "cannot convert")]
    public void Text_that_cannot_be_converted_is_refused(string variables, string bytes, string expected)
    {
        _console.Variables = variables;
        var text = ByteConsole.Bytes($"primitive a Dummy state={bytes}");
        Assert.Equal(1, _console.Run("crm configure load update -", text));
        Assert.Contains(expected, _console.Error);
        Assert.Empty(_console.Plain.Resources);
    }

    [Fact]
    public void The_output_of_a_filter_has_to_be_utf8()
    {
        _console.Do("crm configure primitive a Dummy");
        var file = _console.Plain.Write("output", ByteConsole.Bytes("primitive a Dummy state=caf\u00e9\n"));
        Assert.Equal(1, _console.Run($"crm configure filter 'cat {file}' a"));
        Assert.Contains("0xE9 is not a character", _console.Error);
    }

    [Theory]
    [InlineData("OCF_RESOURCE_INSTANCE=x")]
    [InlineData("CRM_alert_kind=node MAINSTAY_ENCODING=GKB")]
    public void An_agent_gets_a_warning_in_place_of_a_refusal(string variables)
    {
        _console.Variables = variables;
        Assert.Equal(["-v", "caf\uFFFD"], Decode(ByteConsole.Bytes("crm_attribute -v caf\u00e9")));
        Assert.Contains("Warning: argument 2: bytes that are not UTF-8 are replaced", _console.Error);
    }

    private string[] Decode(byte[] line)
    {
        byte[] commandLine = [.. line.Select(value => value == ' ' ? (byte)0 : value), 0];
        return ProcessArguments.Decode(_console.Context("mainstay"), commandLine, line.Count(value => value == ' '));
    }
}
