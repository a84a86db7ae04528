using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Api;

public sealed class RemoteFileTests
{
    // The token is missing, so a command that would be sent ends before it connects.
    private const string WouldBeSent = "MAINSTAY_TOKEN is not set";
    private const string Refused = "is not sent there";

    [Theory]
    [InlineData("cluster cib", WouldBeSent)]
    [InlineData("cluster cib scope=resources", WouldBeSent)]
    [InlineData("cluster cib copy.xml", Refused)]
    [InlineData("cluster verify", WouldBeSent)]
    [InlineData("host auth n1 -u hacluster", WouldBeSent)]
    [InlineData("host auth n1 --token token.bin", Refused)]
    [InlineData("config backup", Refused)]
    [InlineData("metrics enable out", Refused)]
    [InlineData("pcsd sync-certificates", WouldBeSent)]
    [InlineData("resource enable web", WouldBeSent)]
    public void A_command_that_uses_a_file_of_this_host_is_not_sent(string line, string expected)
    {
        using var error = new StringWriter();
        var context = new ToolContext(
            "mainstay", TextWriter.Null, error, TextReader.Null,
            name => name == ApiClient.AddressVariable ? "https://node1.invalid:2224" : null, TerminalFacts.Plain);
        var toolbox = ToolRegistry.Toolbox with { Run = (_, _) => throw new InvalidOperationException("It ran here.") };

        Assert.Equal(1, RemoteTools.Run(context, line.Split(' '), toolbox, isNative: name => name == "pcsd"));
        Assert.Contains(expected, error.ToString());
    }

    [Fact]
    public void Each_command_with_a_file_in_its_usage_declares_that()
    {
        var undeclared = PcsCommandTable.Topics.SelectMany(topic => topic.Commands()).OfType<PcsCommand>()
            .Where(command => command.Usage.Contains("FILE") || command.Usage.Contains("FOLDER"))
            .Where(command => command.Files == FileUse.Never);

        // The only file of the first command is that of -f. The folders of the others lie on the nodes.
        Assert.Equal(["cluster verify", "protect", "volume rebuild"], undeclared.Select(command => command.Name));
    }
}
