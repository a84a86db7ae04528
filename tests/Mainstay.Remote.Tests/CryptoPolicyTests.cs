using Mainstay.RemoteProtocol;

namespace Mainstay.Remote.Tests;

/// <summary>The daemon's host has a policy that is only a default priority string, as on EL 8. It forbids TLS 1.2.</summary>
public sealed class CryptoPolicyTests : IDisposable
{
    private const string Policy = """
        [overrides]
        default-priority-string = NORMAL:-VERS-ALL:+VERS-TLS1.3

        """;

    private readonly DaemonUnderTest _daemon = new();

    public CryptoPolicyTests()
    {
        File.WriteAllText(_daemon.PathOf("policy"), Policy);
        _daemon.Variables["GNUTLS_SYSTEM_PRIORITY_FILE"] = _daemon.PathOf("policy");
    }

    private RemoteSettings OldClient => _daemon.Settings with { Priorities = "NORMAL:-VERS-TLS1.3" };

    public void Dispose() => _daemon.Dispose();

    [Fact]
    public async Task The_daemon_offers_only_what_the_policy_allows()
    {
        await _daemon.StartAsync();

        await Assert.ThrowsAsync<RemoteRefusedException>(() => _daemon.ConnectAsync(OldClient));

        using var member = await _daemon.ConnectAsync();
        Assert.Equal(7, await member.RunAsync("monitor"));
    }

    [Fact]
    public async Task The_variable_replaces_the_policy()
    {
        _daemon.Variables["PCMK_tls_priorities"] = "NORMAL";
        await _daemon.StartAsync();

        using var member = await _daemon.ConnectAsync(OldClient);

        Assert.Equal(7, await member.RunAsync("monitor"));
    }
}
