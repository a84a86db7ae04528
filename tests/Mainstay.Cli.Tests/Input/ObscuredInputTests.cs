namespace Mainstay.Cli.Tests.Input;

/// <summary>The output of <c>crm configure show</c> can be loaded again without the loss of a password.</summary>
public sealed class ObscuredInputTests : IDisposable
{
    private readonly ByteConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Theory]
    [InlineData("update")]
    [InlineData("push")]
    [InlineData("replace")]
    public void A_mask_keeps_the_stored_value(string method)
    {
        const string Text = """
            primitive a Dummy params password=tiger
            primitive b Dummy params password="lrm://"
            group g a b params password=lion
            """;
        _console.Do("crm --force configure load update -", ByteConsole.Bytes(Text));
        var before = Ask("save -");
        var shown = Ask("show");
        Assert.DoesNotContain("tiger", shown);

        _console.Do($"crm --force configure load {method} -", ByteConsole.Bytes($"{shown}tag t a\n"));

        Assert.Equal($"{before}tag t a\n".Split('\n').Order(), Ask("save -").Split('\n').Order());
    }

    [Fact]
    public void A_member_inside_an_XML_group_keeps_its_value()
    {
        _console.Do("crm --force configure load update -", ByteConsole.Bytes("primitive a Dummy params password=tiger\ngroup g a"));
        var masked = Ask("save xml -").Replace("tiger", "******");

        _console.Do("crm --force configure load xml update -", ByteConsole.Bytes(masked));

        Assert.Contains("password=tiger", Ask("save -"));
    }

    [Fact]
    public void A_mask_without_a_stored_value_gets_a_warning()
    {
        _console.Do("crm --force configure load update -", ByteConsole.Bytes("primitive a Dummy params password=******"));

        Assert.Contains("there is no value to keep", _console.Error);
    }

    [Fact]
    public void A_mask_for_several_values_is_refused()
    {
        _console.Do("crm --force configure primitive a Dummy params 2: password=tiger params 1: password=lion");
        var before = Ask("save -");

        Assert.Equal(1, _console.Run("crm --force configure load update -", ByteConsole.Bytes(Ask("show"))));
        Assert.Contains("stands for several values", _console.Error);
        Assert.Equal(before, Ask("save -"));
    }

    private string Ask(string command)
    {
        _console.Do($"crm configure {command}");
        return _console.Output;
    }
}
