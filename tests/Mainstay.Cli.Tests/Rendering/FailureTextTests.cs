using Mainstay.Cli.Text;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Rendering;

public sealed class FailureTextTests
{
    [Theory]
    [InlineData("mainstay", true, 2)]
    [InlineData("mainstay", false, 3)]
    [InlineData("pcs", true, 3)]
    public void Only_a_person_is_spared_the_closing_line(string name, bool isTerminal, int lines)
    {
        var error = new StringWriter();
        var terminal = isTerminal ? TerminalConsole.NoColour : TerminalFacts.Plain;
        var context = new ToolContext(name, TextWriter.Null, error, TextReader.Null, static _ => null, terminal);

        FailureText.Emit(context, new CommandFailure([Report.Error("first", "interrupted"), Report.Error("second", "run it again")]));

        Assert.Equal(lines, error.ToString().Count(letter => letter == '\n'));
    }
}
