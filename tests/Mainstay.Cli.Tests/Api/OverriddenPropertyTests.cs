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
    public void Pcs_and_crm_warn(string line)
    {
        _api.Do(line.Split(' '));
        Assert.Contains(Finding, _api.Error);
    }

    [Fact]
    public void An_equal_value_and_a_change_of_the_new_name_are_accepted()
    {
        Assert.Empty(_api.Put("properties/stonith-enabled", "{'value':'false'}").Reports);
        Assert.Empty(_api.Put("properties/fencing-enabled", "{'value':'true'}").Reports);
    }
}
