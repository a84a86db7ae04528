using Mainstay.Cli.Commands.Native;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Ring;
using Mainstay.CommandLine;

namespace Mainstay.Cli.Tests;

public sealed class OptionReaderTests
{
    [Theory]
    [InlineData("own", "a -qfx --file=y=z --file -q - -- --quiet", "quiet= file=x file=y=z file=-q | a - --quiet")]
    [InlineData("own", "-f=x", "file=x | ")]
    [InlineData("own", "--file", "--file needs a value")]
    [InlineData("own", "--quiet=no", "--quiet takes no value")]
    [InlineData("native", "-f=x --wait 5 --wait -q", "file==x wait=5 wait= quiet= | ")]
    [InlineData("native", "--qui", "Unknown option --qui")]
    [InlineData("getopt", "--qui", "quiet= | ")]
    [InlineData("getopt", "-qz", "tool: invalid option -- 'z'")]
    [InlineData("pcs", "--wait 5 -INFINITY -7", "wait= | 5 -INFINITY -7")]
    public void Each_dialect_keeps_its_ways(string family, string line, string expected)
    {
        var dialect = family switch
        {
            "native" => new NativeDialect(),
            "getopt" => new GetoptDialect("tool", hasLongNames: true),
            "pcs" => new PcsDialect(),
            _ => new OptionDialect(),
        };

        var read = OptionReader.Read(
            [Option.Flag("quiet", 'q'), Option.Valued("file", 'f'), Option.Valued("wait") with { IsOptional = true }], line.Split(' '), dialect);

        Assert.Equal(expected, read.Error ?? $"{string.Join(' ', read.Given.Select(o => $"{o.Name}={o.Value}"))} | {string.Join(' ', read.Rest)}");
    }
}
