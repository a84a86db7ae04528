using Mainstay.Agents.Alerts;
using Mainstay.Agents.Fencing;

namespace Mainstay.Agents.Tests;

/// <summary>The words of every kind of agent lose their secrets on the node.</summary>
public sealed class SecretVeilTests : IAsyncDisposable
{
    private readonly AgentWorkshop _shop = new();

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Theory]
    [InlineData("password", "hunter", "mysql -phunter has failed", "mysql -p****** has failed")]
    [InlineData("options", "user=joe,pass=hunter", "hunter is wrong", "****** is wrong")]
    [InlineData("ip", "db", "no pg://joe:WORD@db/x password=WORD", "no pg://joe:******@db/x password=******")]
    [InlineData("key_file", "/etc/ssl/web.key", "/etc/ssl/web.key is missing", null)]
    [InlineData("CRM_meta_notify_key_operation", "start", "cannot start", null)]
    public async Task An_exit_reason_and_the_log_lose_only_the_secrets(
        string name, string value, string reason, string? shown)
    {
        var agent = _shop.Ocf("Talker", $"echo 'ocf-exit-reason:{reason}' >&2; exit 1\n");
        var parameters = new Dictionary<string, string> { [name] = value };

        var result = await _shop.RunAsync(_shop.Action(agent, "start") with { Parameters = parameters });

        Assert.Equal(shown ?? reason, result.ExitReason);
        Assert.Contains(_shop.Log, line => line.Contains(shown ?? reason));
    }

    [Fact]
    public async Task A_reason_that_Mainstay_composes_is_masked_too()
    {
        var result = await _shop.RunAsync(new AgentId(AgentStandard.Lsb, "", "token=hunter"), "start");

        Assert.Contains("token=******", result.ExitReason);
        Assert.DoesNotContain("hunter", result.ExitReason);
    }

    [Theory]
    [InlineData("node2", "******")]
    [InlineData(SecretFiles.Marker, "***")]
    public async Task A_fence_device_hides_its_password_and_still_lists_a_node_of_that_name(string value, string mask)
    {
        new SecretFiles(_shop.PathOf("secrets")).Write("power", "password", "node2", time: 1);
        _shop.Fence("fence_talker", "grep -q action=list && exec echo node2; echo 'node2 is wrong' >&2; exit 1\n");
        var parameters = new Dictionary<string, string> { ["password"] = value, ["pcmk_monitor_retries"] = "1" };
        _shop.Fencer.Register("power", "fence_talker", parameters, FenceDeviceOrigin.Api);
        var call = new DeviceCall { DeviceId = "power", Action = "monitor", TimeoutMs = 60_000 };

        var monitor = await _shop.Fencer.RunAsync(call, CancellationToken.None);
        var list = await _shop.Fencer.RunAsync(call with { Action = "list" }, CancellationToken.None);

        Assert.Equal(mask + " is wrong", monitor.Reason);
        Assert.Equal("node2\n", list.Output);
    }

    [Fact]
    public async Task An_alert_agent_does_not_log_its_webhook_or_its_token()
    {
        _shop.Lsb("chat", "echo \"$CRM_alert_recipient refuses $token\" >&2\n");
        var call = new AlertCall
        {
            Id = "chat",
            Path = _shop.PathOf("init.d/chat"),
            Timeout = TimeSpan.FromMinutes(1),
            Variables = new Dictionary<string, string>
            {
                ["CRM_alert_recipient"] = "https://chat.invalid/T1/B2",
                ["token"] = "hunter",
            },
        };

        await new AlertRunner(_shop.Runtime, () => null, TimeProvider.System).RunAsync(call);

        Assert.Contains(_shop.Log, line => line.Contains("https://chat.invalid/****** refuses ******"));
    }
}
