using Mainstay.Hosts;
using Mainstay.Hosts.Calls;

namespace Mainstay.Node;

/// <summary>What the agent does unasked.</summary>
internal static class NodeUpkeep
{
    /// <summary>Starts what is enabled where no systemd does, then keeps the shared files up to date.</summary>
    public static async Task RunAsync(LocalHost host, TextWriter log)
    {
        // Once per boot: an agent that is restarted must not start a cluster that somebody has stopped.
        var mark = Path.Combine(host.Paths.RunDir, "node.booted");
        if (!File.Exists(mark))
        {
            Try(() => HostFile.Write(mark, ""));
            if (host.Ring is { IsUnit: false, IsEnabled: true }) Try(host.Start);
            if (host.Qnetd is { IsUnit: false, IsEnabled: true }) Try(host.Qnetd.Start);
        }

        for (var hasHeard = false; ;)
        {
            await Task.Delay(TimeSpan.FromMinutes(hasHeard ? 10 : 1));
            Try(() => hasHeard = new SharedFileCalls(host.Paths).CatchUp());
        }

        void Try(Action action)
        {
            try
            {
                action();
            }
            catch (HostException error)
            {
                log.WriteLine(error.Message);
            }
        }
    }
}
