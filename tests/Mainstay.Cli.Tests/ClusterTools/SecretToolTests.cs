namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary><c>cibsecret</c>: the manager gets the value, the CIB a reference to it.</summary>
public sealed class SecretToolTests
{
    private const string Value = "S3cret pass";

    private static FakeManager Start(string value) => new FakeManager()
        .Answer("GET /v1/cib", $"""
            <cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
            <crm_config/><nodes/><resources><primitive id="sw" class="stonith" type="fence_x"><instance_attributes id="sw-i">
            <nvpair id="sw-i-passwd" name="passwd" value="{value}"/></instance_attributes></primitive></resources><constraints/></configuration><status/></cib>
            """)
        .Answer("POST /v1/secrets", """{"nodes":["alpha","beta"]}""")
        .Answer("POST /v1/secrets/sync", """{"nodes":["alpha","beta"]}""")
        .Answer("GET /v1/secrets/sw/passwd", $$"""{"value":"{{Value}}","isIntact":true}""")
        .Answer("GET /v1/secrets/sw/bad", $$"""{"value":"{{Value}}","isIntact":false}""")
        .Answer("POST /v1/cib/operations", """{"version":"0.2.0","changed":true}""");

    [Theory]
    [InlineData("set", "old", "sw", "passwd", Value)]
    [InlineData("stash", Value, "sw", "passwd")]
    public void A_value_is_stored_before_the_cib_refers_to_it(string command, string present, params string[] args)
    {
        using var manager = Start(present);
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.Equal(0, run.Run("cibsecret", [command, .. args]));
        var changes = manager.Requests.Where(request => request.StartsWith("POST", StringComparison.Ordinal)).ToList();
        Assert.Equal(2, changes.Count);
        Assert.Contains($"\"value\":\"{Value}\"", changes[0], StringComparison.Ordinal);
        Assert.Contains("lrm://", changes[1], StringComparison.Ordinal);
        Assert.DoesNotContain(Value, changes[1], StringComparison.Ordinal);
        Assert.Empty(run.Out);
    }

    [Fact]
    public void A_value_can_go_back_to_the_cib_and_be_deleted()
    {
        using var manager = Start("lrm://");
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.Equal(0, run.Run("cibsecret", "unstash", "sw", "passwd"));
        Assert.Contains(manager.Requests, request => request.StartsWith("POST /v1/cib", StringComparison.Ordinal) && request.Contains(Value, StringComparison.Ordinal));
        Assert.Equal("""POST /v1/secrets {"resource":"sw","parameter":"passwd"}""", manager.Requests[^1]);

        manager.Requests.Clear();
        Assert.Equal(0, run.Run("cibsecret", "-C", "delete", "sw", "passwd"));
        Assert.Equal("""POST /v1/secrets {"resource":"sw","parameter":"passwd"}""", Assert.Single(manager.Requests));
    }

    [Fact]
    public void A_value_is_shown_and_checked()
    {
        using var manager = Start("lrm://");
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.Equal((0, Value + "\n"), (run.Run("cibsecret", "get", "sw", "passwd"), run.Out));
        Assert.Equal((0, ""), (run.Run("cibsecret", "check", "sw", "passwd"), run.Out));
        Assert.Equal(1, run.Run("cibsecret", "check", "sw", "bad"));
        Assert.DoesNotContain(Value, run.Error, StringComparison.Ordinal);
        Assert.Equal(0, run.Run("cibsecret", "sync"));
    }

    [Fact]
    public void A_configuration_is_printed_with_secrets_only_if_asked()
    {
        using var manager = Start("lrm://");
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.Equal(0, run.Run("pcs", "stonith", "config"));
        Assert.Contains("Secret Attributes:\n      passwd\n", run.Out, StringComparison.Ordinal);
        Assert.Equal(0, run.Run("pcs", "stonith", "config", "--show-secrets"));
        Assert.Contains(Value, run.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(64)]
    [InlineData(64, "set", "sw")]
    [InlineData(64, "set", "sw", "passwd")] // nothing on standard input
    [InlineData(64, "-C", "stash", "sw", "passwd")]
    [InlineData(105, "set", "nope", "passwd", Value)]
    [InlineData(105, "stash", "sw", "user")]
    [InlineData(1, "stash", "sw", "passwd")] // is a secret already
    public void What_cannot_be_done_changes_nothing(int code, params string[] args)
    {
        using var manager = Start("lrm://");
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.Equal(code, run.Run("cibsecret", args));
        Assert.StartsWith("ERROR: ", run.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(manager.Requests, request => request.StartsWith("POST", StringComparison.Ordinal));
    }
}
