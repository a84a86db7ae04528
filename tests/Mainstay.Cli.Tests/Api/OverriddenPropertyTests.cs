using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

public sealed class OverriddenPropertyTests : IDisposable
{
    private const string Finding = "'stonith-enabled=true' has no effect, because 'fencing-enabled=false' overrides it";
    private readonly ApiConsole _api = new();

    public OverriddenPropertyTests() => _api.Put("properties/fencing-enabled", "{'value':'false'}");

    public void Dispose() => _api.Dispose();

    [Fact]
    public void Strict_callers_are_refused()
    {
        var refusal = Assert.Throws<ApiException>(() => _api.Put("properties/stonith-enabled", "{'value':'true'}"));
        Assert.Contains(Finding, refusal.Message);
        Assert.Equal(1, _api.Run(["apply", _api.Write("property stonith-enabled=true"u8.ToArray())]));
        Assert.Contains(Finding, _api.Error);
    }

    [Theory]
    [InlineData("pcs property set stonith-enabled=true")]
    [InlineData("crm configure property stonith-enabled=true")]
    [InlineData("crm_attribute -n stonith-enabled -v true")]
    public void Commands_set_the_new_name_too(string line)
    {
        _api.Do(line.Split(' '));
        Assert.DoesNotContain("fencing-enabled", _api.Error);
        Assert.Equal("true", (string?)_api.Read("properties/fencing-enabled")["value"]);
    }

    [Theory]
    [InlineData("pcs property set stonith-enabled=")]
    [InlineData("crm_attribute -n stonith-enabled -D")]
    public void The_removal_of_one_name_says_that_the_other_applies(string line)
    {
        _api.Do(line.Split(' '));
        Assert.Contains("'fencing-enabled=false' still applies", _api.Error);
        Assert.Contains("mainstay property unset fencing-enabled", _api.Error);
    }

    [Fact]
    public void An_equal_value_and_a_change_of_the_new_name_are_accepted()
    {
        Assert.Empty(_api.Put("properties/stonith-enabled", "{'value':'false'}").Reports);
        Assert.Empty(_api.Put("properties/fencing-enabled", "{'value':'true'}").Reports);
    }
}
