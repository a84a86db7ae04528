using Mainstay.Agents.Adoption;
using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Services;

/// <summary>A process that outlived the agent which started it, such as a service or its helper.</summary>
/// <param name="identity">The process.</param>
/// <param name="isOurs">This process is its parent by now, and has to reap it.</param>
internal sealed class ServiceProcess(ProcessIdentity identity, bool isOurs)
{
    private const int SignalMask = 0x7f;
    private const int SIGHUP = 1;
    private const int SIGINT = 2;
    private const int SIGQUIT = 3;

    public ProcessIdentity Identity { get; } = identity;

    public bool IsOurs { get; } = isOurs;

    /// <summary>A pidfd that becomes readable when the process exits, or -1.</summary>
    public int PidFd { get; init; } = -1;

    /// <summary>
    /// The resources that the process may belong to. If its environment names a resource, that is the owner.
    /// </summary>
    public SortedSet<string> Resources { get; } = new(StringComparer.Ordinal);

    /// <summary>Its environment has named the resource.</summary>
    public bool IsCertain { get; private set; }

    public bool HasEnded { get; set; }

    /// <summary>The status in the format of <c>waitpid</c>, or null if it is unknown.</summary>
    public int? WaitStatus { get; set; }

    /// <summary>It is the service of a built-in agent, which nothing but the cluster starts.</summary>
    public bool IsBuiltIn { get; set; }

    /// <summary>Whether its end may be the first half of a restart, as by logrotate. A crash is not.</summary>
    public bool MayComeBack => !IsBuiltIn && (WaitStatus & SignalMask) is null or 0 or SIGHUP or SIGINT or SIGQUIT or NativeMethods.SIGTERM;

    /// <summary>Reads the resource id from the environment that the process inherited from its agent.</summary>
    public void ReadResource()
    {
        const string mark = RunJournal.Variable + "=";
        var value = Array.Find(ProcessTable.StartEnvironment(Identity.Pid), v => v.StartsWith(mark, StringComparison.Ordinal));
        if (value?[mark.Length..].Split(' ', 3) is not [_, _, { Length: > 0 } resource]) return;
        Resources.Add(resource);
        IsCertain = true;
    }
}
