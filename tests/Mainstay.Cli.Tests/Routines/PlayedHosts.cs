using Mainstay.Hosts;
using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;

namespace Mainstay.Cli.Tests.Routines;

/// <summary>The hosts of a played cluster, for one process. They fail the test if a step is unsafe.</summary>
internal sealed class PlayedHosts(PlayedCluster cluster, RoutineDriver self) : IRoutineHosts
{
    public RoutineDriver Self => self;

    public bool IsAlive(RoutineDriver driver)
    {
        cluster.Reach(driver.Node);
        return cluster.Processes.Contains(driver.Process);
    }

    public void CheckReady(string node, bool willReboot) => cluster.Reach(node);

    public IReadOnlyList<Surprise> AgainstReboot(string node) => cluster.WithBadKernel.Contains(node)
        ? [new Surprise($"next-kernel/{node}", Reports.Message.Verbatim($"the next kernel of {node} lacks DRBD"))]
        : [];

    public void CheckUnclaimed(string node)
    {
        cluster.Reach(node);
        if (cluster.IsClaimed(node)) throw new HostException("busy with 'cluster sync'");
    }

    public bool CanDrive(string node) => !cluster.Unreachable.Contains(node);

    public string BootOf(string node)
    {
        cluster.Reach(node);
        return $"{cluster.Boots[node]}";
    }

    public void StopDaemons(string node)
    {
        Assert.NotEqual(self.Node, node);
        Assert.NotEqual(cluster.Web, node);
        Assert.Equal(2, cluster.Online.Count(other => other != node));
        if (cluster.Online.Remove(node)) cluster.Did($"stop {node}");
    }

    public void StartDaemons(string node)
    {
        cluster.Reach(node);
        if (cluster.Online.Add(node)) cluster.Did($"start {node}");
    }

    public void Reboot(string node)
    {
        Assert.DoesNotContain(node, cluster.Online);
        cluster.Boots[node]++;
        cluster.Did($"reboot {node}");
    }

    public void StoreKey(string node, Guid routine, byte[] key)
    {
        cluster.Reach(node);
        cluster.Keys[(node, routine)] = key;
    }

    public byte[]? ReadKey(Guid routine) => cluster.Keys.GetValueOrDefault((self.Node, routine));

    public void PrepareJob(string node, Guid job, string command) => cluster.Jobs[(node, job)] = (command, null, "");

    public void StartJob(string node, Guid job)
    {
        var (command, exitCode, _) = cluster.Jobs[(node, job)];
        if (exitCode == 0) return;
        if (command.Split(' ', 3) is [var variable, "mainstay", var line])
        {
            cluster.BeforeHandover?.Invoke();
            var (code, text) = cluster.Run(node, line, variable);
            cluster.Jobs[(node, job)] = (command, code, text);
            return;
        }

        Assert.DoesNotContain(node, cluster.Online);
        cluster.Jobs[(node, job)] = (command, node == cluster.CommandFailsOn ? 7 : 0, "unpacking\n");
        cluster.Did($"{command} {node}");
    }

    public (int? ExitCode, string Output) ReadJob(string node, Guid job) =>
        (cluster.Jobs[(node, job)].ExitCode, cluster.Jobs[(node, job)].Output);
}
