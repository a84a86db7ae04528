using System.Text;

namespace Mainstay.Cli.Tests.Api;

/// <summary>An old export must not bring back the situation of its day.</summary>
public sealed class ExportTests : IDisposable
{
    private const string Fence = "drbd-fence-by-handler-r0-g";
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("note", "******")]
    [InlineData("password", "******")]
    [InlineData("options", "user=joe,password=******")]
    public void A_value_that_looks_like_a_mask_comes_back(string name, string value)
    {
        _api.Do("resource", "meta", "a", $"{name}={value}");
        var text = _api.Do("export");
        Assert.Empty(_api.Error);
        Assert.Equal("No change\n", _api.Do("apply", File(text)));

        foreach (var other in new[] { "other", "" })
        {
            _api.Do("resource", "meta", "a", $"{name}={other}");

            // The mask in place of the fence device's password still keeps that password.
            _api.Do("apply", File(text.Replace(ApiConsole.Password, "******")));
            Assert.Equal(text, _api.Do("export"));
        }
    }

    [Theory]
    [InlineData("node attribute n1 pgsql-data-status=LATEST", "attribute pgsql-data-status of node n1")]
    [InlineData("node standby n3", "attribute standby of node n3")]
    [InlineData("resource ban g n1", "constraint cli-ban-g-on-n1")]
    [InlineData("resource move-with-constraint g n1", "constraint cli-prefer-g")]
    [InlineData("crm configure location " + Fence + " g -inf: n3", "constraint " + Fence)]
    [InlineData("property set maintenance-mode=true", "property maintenance-mode")]
    [InlineData("property set maintenance-mode=false", "property maintenance-mode")]
    [InlineData("crm_attribute -t crm_config -s mysql_replication -n db_REPL_INFO -v n1", "property db_REPL_INFO")]
    public void The_present_situation_is_only_named_and_not_pruned(string command, string name)
    {
        _api.Do("node", "utilization", "n1", "cpu=4");
        var plain = _api.Do("export");
        _api.Do(command.Split(' '));
        var text = _api.Do("export");
        Assert.Equal(plain, text[..text.IndexOf('#')]);
        Assert.EndsWith($"#   {name}\n", text);
        Assert.Equal("No change\n", _api.Do("apply", File(text)));
        Assert.Equal("No change\n", _api.Do("apply", "--prune", File(text)));
    }

    [Fact]
    public void An_old_export_leaves_the_newer_state_of_an_agent_alone()
    {
        _api.Do("node", "attribute", "n1", "pgsql-data-status=LATEST");
        var text = _api.Do("export");
        _api.Do("node", "attribute", "n1", "pgsql-data-status=DISCONNECT");
        _api.Do("apply", "--prune", File(text));
        Assert.Contains("pgsql-data-status=DISCONNECT", _api.Text);
    }

    [Fact]
    public void A_fence_constraint_of_drbd_is_created_and_changed_only_by_force()
    {
        foreach (var node in new[] { "n1", "n3" })
        {
            var file = File($"location {Fence} g -inf: {node}\n");
            Assert.Equal(1, _api.Run(["apply", file]));
            Assert.Contains("DRBD's fence handler", _api.Error);
            _api.Do("apply", "--force", file);
            Assert.Equal("No change\n", _api.Do("apply", file));
        }

        var refusal = Assert.Throws<Mainstay.Api.ApiException>(
            () => _api.Put($"constraints/locations/{Fence}", "{'resource':'g','node':'n1','score':'-INFINITY'}"));
        Assert.True(Assert.Single(refusal.Problem.Reports).CanForce);
    }

    private string File(string text) => _api.Write(Encoding.UTF8.GetBytes(text));
}
