using Mainstay.Cli.Commands.Native.Simulate;
using Mainstay.Operations.Input;

namespace Mainstay.Cli.Tests.Input;

/// <summary>Answers and lists are read line by line, with the encoding and the limits of other input.</summary>
public sealed class AnswerTests : IDisposable
{
    private readonly ByteConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Fact]
    public void Each_answer_takes_one_line()
    {
        var context = _console.Context("pcs", "hacluster\r\npäss\n"u8.ToArray());
        Assert.Equal("hacluster", InputFile.ReadLine(context));
        Assert.Equal("päss", InputFile.ReadLine(context));
        Assert.Null(InputFile.ReadLine(context));
    }

    [Theory]
    [InlineData('\u00e9', 1, "is not a character in the encoding UTF-8")]
    [InlineData('x', InputFile.LineLengthMax + 3, "longer than the limit")]
    public void A_password_from_a_pipe_is_never_altered(char letter, int count, string expected)
    {
        var context = _console.Context("pcs", ByteConsole.Bytes(new string(letter, count) + "\n"));
        Assert.Contains(expected, Assert.Throws<CommandFailure>(() => InputFile.ReadLine(context)).Message);
    }

    [Fact]
    public void An_endless_list_of_simulations_is_refused()
    {
        var failure = Assert.Throws<CommandFailure>(() => SimulateBatch.Run(_console.Context("mainstay"), "/dev/zero"));
        Assert.Contains("longer than the limit", failure.Message);
    }
}
