namespace Mainstay.Cli.Tests.Crm;

/// <summary>Forms that crmsh 4.4.1 cannot record: those of crmsh 5, and those that it gets wrong.</summary>
public sealed class NewerCrmFormTests : IDisposable
{
    private readonly CrmConsole _crm = new();

    public void Dispose() => _crm.Dispose();

    [Fact]
    public void Values_of_a_node_may_be_pairs()
    {
        _crm.Do("crm node utilization n1 set cpu=4 memory=512");
        _crm.Do("crm node attribute n1 set filter a=b");
        Assert.Equal(
            "node 1: n1 \\\n\tutilization cpu=4 memory=512 \\\n\tattributes filter=\"a=b\"\n",
            _crm.Do("crm configure show n1"));
    }

    [Fact]
    public void The_check_before_an_upgrade_fails_for_an_invalid_configuration()
    {
        _crm.Do("crm cluster health sles16");
        _crm.Do("crm_attribute --name stonith-enabled --update true");
        _crm.Do("crm --force configure primitive a Dummy");
        Assert.Equal(1, _crm.Run("crm cluster health sles16 --local"));
    }

    [Fact]
    public void The_simple_status_warns_of_offline_nodes() =>
        Assert.Equal("CLUSTER WARN: No DC, offline node: n1 offline node: n2\n", _crm.Do("crm status simple"));

    [Theory]
    [InlineData("start", "target-role=Stopped")]
    [InlineData("stop", "target-role=Started")]
    [InlineData("manage", "is-managed=false")]
    public void The_named_child_of_a_clone_loses_its_opposite_setting(string command, string opposite)
    {
        _crm.Do($"crm configure primitive a Dummy meta {opposite}");
        _crm.Do("crm configure clone copies a");
        _crm.Do($"crm resource {command} a");
        Assert.DoesNotContain(opposite, _crm.Do("crm configure show"));
    }

    [Fact]
    public void A_lifetime_is_never_dropped()
    {
        _crm.Do("crm configure primitive a Dummy");
        Assert.Equal(1, _crm.Run("crm resource move a n1 5min"));
        Assert.Contains("PT5M", _crm.Error);
        Assert.Empty(_crm.Configuration.Descendants("rsc_location"));
    }
}
