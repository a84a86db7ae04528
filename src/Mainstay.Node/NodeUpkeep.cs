using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Node;

/// <summary>The node agent's background maintenance.</summary>
internal static class NodeUpkeep
{
    /// <summary>
    /// Starts the enabled services that systemd does not manage, then keeps the shared files up to date.
    /// </summary>
    public static async Task RunAsync(LocalHost host, IAccounts accounts, TextWriter log)
    {
        // This runs once per boot, so that a restarted agent does not start a cluster that was stopped on purpose.
        var mark = Path.Combine(host.Paths.RunDir, "node.booted");
        if (!File.Exists(mark))
        {
            Try(() => HostFile.Write(mark, ""), log);
            if (host.Ring is { IsUnit: false, IsEnabled: true }) Try(host.Start, log);
            if (host.Remote is { IsUnit: false, IsEnabled: true }) Try(host.Remote.Start, log);
            if (host.Qnetd is { IsUnit: false, IsEnabled: true }) Try(host.Qnetd.Start, log);
        }

        _ = TendCertificateDailyAsync(new HostCertificate(host.Paths), log);
        _ = RefreshHealthAsync(host, log);
        _ = new NotificationUpkeep(host, TimeProvider.System, log).RunAsync();
        _ = new FileUpkeep(host, TimeProvider.System, log).RunAsync();
        _ = new RoutineUpkeep(host, TimeProvider.System, log).RunAsync();
        const int CatchUpMinutes = 10;
        var book = new AccessBook(host.Paths, TimeProvider.System);
        var passwords = new SessionPasswords(host.Paths, TimeProvider.System, accounts.PasswordStampOf);
        for (var (minutes, hasHeard) = (1, false); ; minutes++)
        {
            await Task.Delay(TimeSpan.FromMinutes(1));
            Try(passwords.EndOutdated, log);
            if (book.IsUsed) Try(() => book.Share(), log);
            if (hasHeard && minutes < CatchUpMinutes) continue;
            minutes = 0;
            Try(() => hasHeard = new SharedFileCalls(host.Paths).CatchUp(), log);
        }
    }

    /// <summary>
    /// Renews an agent-generated certificate when it is due, and logs any remaining problem with the certificate.
    /// </summary>
    public static void TendCertificate(HostCertificate certificate, DateTimeOffset now, TextWriter log)
    {
        Try(Renew, log);
        if (certificate.Problem(now) is { } problem) log.WriteLine(problem);

        void Renew()
        {
            if (!certificate.RenewIfDue(now)) return;
            log.WriteLine($"the certificate was renewed and is {certificate.Fingerprint()} now; "
                + "if Prometheus reads this node, run 'mainstay metrics enable' again");
        }
    }

    /// <summary>Runs an action and only logs its failure. Returns whether it succeeded.</summary>
    public static bool Try(Action action, TextWriter log)
    {
        try
        {
            action();
            return true;
        }
        catch (HostException error)
        {
            log.WriteLine(error.Message);
            return false;
        }
    }

    // Status, metrics and the API show the result of this check, so that they need not wait for other hosts.
    private static async Task RefreshHealthAsync(LocalHost host, TextWriter log)
    {
        using var minutes = new PeriodicTimer(TimeSpan.FromMinutes(1));
        while (await minutes.WaitForNextTickAsync())
        {
            if (host.Manager.IsAnswering) await Background.RunAsync(() => Try(host.RefreshHealth, log));
        }
    }

    private static async Task TendCertificateDailyAsync(HostCertificate certificate, TextWriter log)
    {
        using var days = new PeriodicTimer(TimeSpan.FromDays(1));
        while (await days.WaitForNextTickAsync()) TendCertificate(certificate, DateTimeOffset.UtcNow, log);
    }
}
