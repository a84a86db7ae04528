using Mainstay.Totem;

namespace Mainstay.Ring.Core.Services;

/// <summary>How a shutdown is asked for (the values of Corosync's interface).</summary>
public enum ShutdownKind : byte
{
    /// <summary>
    /// Clients that watch for shutdowns are asked. A refusal or a missing answer prevents the shutdown.
    /// </summary>
    Request = 0,

    /// <summary>The node waits for the watchers' answers, but they cannot prevent the shutdown.</summary>
    Regardless = 1,

    /// <summary>The node notifies the watchers and shuts down at once.</summary>
    Immediate = 2,
}

/// <summary>The outcome of a shutdown request.</summary>
public enum ShutdownOutcome : byte
{
    /// <summary>Still waiting for answers.</summary>
    Pending,

    /// <summary>The node goes down.</summary>
    GoesDown,

    /// <summary>A client refused or did not answer in time.</summary>
    Refused,
}

/// <summary>A pending shutdown request, with the clients that have not answered yet.</summary>
internal sealed class ShutdownRequest(int requester, ShutdownKind kind, IEnumerable<int> asked, Instant deadline)
{
    private readonly SortedSet<int> _waiting = [.. asked];
    private bool _isRefused;

    /// <summary>The client that asked for the shutdown; negative once it is gone.</summary>
    public int Requester { get; private set; } = requester;

    /// <summary>How it was asked for.</summary>
    public ShutdownKind Kind { get; } = kind;

    /// <summary>The time at which missing answers count as refusals.</summary>
    public Instant Deadline { get; } = deadline;

    public ShutdownOutcome Outcome
    {
        get
        {
            if (_waiting.Count > 0) return ShutdownOutcome.Pending;
            return _isRefused && Kind == ShutdownKind.Request ? ShutdownOutcome.Refused : ShutdownOutcome.GoesDown;
        }
    }

    public void Ask(int client) => _waiting.Add(client);

    public void Answer(int client, bool agrees)
    {
        if (_waiting.Remove(client) && !agrees) _isRefused = true;
    }

    /// <summary>Removes a disconnected client, which counts as consent.</summary>
    public void Forget(int client)
    {
        _waiting.Remove(client);
        if (client == Requester) Requester = -1;
    }

    public void HandleTimeout(Instant now)
    {
        if (now < Deadline || _waiting.Count == 0) return;
        _isRefused = true;
        _waiting.Clear();
    }
}
