using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>What a routine does on hosts. A host that fails causes a <see cref="HostException"/>.</summary>
public interface IRoutineHosts
{
    /// <summary>This process.</summary>
    RoutineDriver Self { get; }

    /// <summary>Whether a process still runs.</summary>
    bool IsAlive(RoutineDriver driver);

    /// <summary>Makes sure that other nodes can work on a host, also after a reboot if there will be one.</summary>
    void CheckReady(string node, bool willReboot);

    /// <summary>What the node could no longer run under the kernel that it would boot now.</summary>
    IReadOnlyList<Surprise> AgainstReboot(string node);

    /// <summary>Fails while a command that changes hosts has claimed this one.</summary>
    void CheckUnclaimed(string node);

    /// <summary>Whether a host has a release that can continue the routine.</summary>
    bool CanDrive(string node);

    /// <summary>A value that is different after each boot of a host.</summary>
    string BootOf(string node);

    /// <summary>Stops the cluster's daemons.</summary>
    void StopDaemons(string node);

    /// <summary>Starts the cluster's daemons.</summary>
    void StartDaemons(string node);

    /// <summary>Begins an orderly reboot.</summary>
    void Reboot(string node);

    /// <summary>Stores the key of a routine on a host, where only root can read it. An empty key erases it.</summary>
    void StoreKey(string node, Guid routine, byte[] key);

    /// <summary>The key of a routine on this host, or null.</summary>
    byte[]? ReadKey(Guid routine);

    /// <summary>Stores a shell command on a host, where only root can read it.</summary>
    void PrepareJob(string node, Guid job, string command);

    /// <summary>Starts a stored command, unless it runs or has succeeded.</summary>
    void StartJob(string node, Guid job);

    /// <summary>The exit code of a command, or null before its end, and what it has printed until now.</summary>
    (int? ExitCode, string Output) ReadJob(string node, Guid job);
}
