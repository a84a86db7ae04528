using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>Somebody else changes the configuration between a command's reading and its writing.</summary>
public sealed class OvertakenChangeTests
{
    [Theory]
    [InlineData(2, 0)]
    [InlineData(99, 0)]
    [InlineData(100, 103)]
    public void The_command_is_made_again_up_to_a_limit_and_no_other_change_is_lost(int joins, int exitCode)
    {
        var cluster = new GrowingCluster(joins);
        var context = new ToolContext("pcs", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.OfProcess(_ => null))
        {
            StandIns = [cluster],
            Clock = new SkippingClock(),
        };

        Assert.Equal(exitCode, ToolRegistry.Run(context, ["property", "set", "batch-limit=3"]));
        Assert.Equal(joins, cluster.Read().Descendants("node").Count());
        Assert.Equal(exitCode == 0, cluster.Read().Descendants("nvpair").Any());
    }

    [Fact]
    public void The_constraint_of_a_move_is_removed_although_others_write()
    {
        var cluster = new GrowingCluster(joins: 3);
        cluster.AddConstraint("<rsc_location id='cli-prefer-web' rsc='web' node='n1' score='INFINITY'/>");
        var context = new ToolContext(
            "pcs", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain)
        {
            StandIns = [cluster],
        };
        using var session = new PcsSession(context, PcsOptions.Parse([]));

        new TemporaryConstraints(session, ["cli-prefer-web"]).Remove();

        Assert.Equal(3, cluster.Read().Descendants("node").Count());
        Assert.Empty(cluster.Read().Descendants("rsc_location"));
    }

    [Fact]
    public void A_loop_that_has_given_up_is_not_repeated_and_the_API_calls_it_too_many()
    {
        var clock = new SkippingClock();
        var attempts = 0;
        int Overtaken(int number) => throw CommandFailure.Of("overtaken", $"attempt {++attempts:number}", exitCode: 103);

        var failure = Assert.Throws<CommandFailure>(
            () => CibSource.RetryOvertaken(_ => CibSource.RetryOvertaken(Overtaken, clock: clock), clock: clock));

        Assert.Equal(100, attempts);
        Assert.Equal(ApiCodes.TooMany, ToolReports.Of(failure).Problem.Code);
    }

    private sealed class GrowingCluster(int joins) : CibSource
    {
        private XDocument _cib = CibDocument.CreateEmpty().Xml;
        private int _joined;

        public void AddConstraint(string xml) => _cib.Descendants("constraints").Single().Add(XElement.Parse(xml));

        public override CibLoad Load() => throw new NotSupportedException("pcs changes the whole");

        protected override CibResult Change(CibDocument document, CibRequest request, string? user) => throw new NotSupportedException();

        public override XDocument Read() => new(_cib);

        public override void Write(XDocument original, XDocument changed)
        {
            if (_joined++ < joins) _cib.Descendants("nodes").Single().Add(XElement.Parse($"<node id='{_joined}' uname='n{_joined}'/>"));
            _cib = XNode.DeepEquals(original, _cib) ? changed : throw new CommandFailure(Report.Error("overtaken", "changed meanwhile"), 103);
        }
    }
}
