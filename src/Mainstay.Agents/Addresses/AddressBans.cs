using System.ComponentModel;
using System.Net.Sockets;
using Mainstay.Agents.BuiltIn;

namespace Mainstay.Agents.Addresses;

/// <summary>
/// The addresses that have failed on this node because its network was away. Their failures are cleaned up when it is back.
/// Otherwise the reboot of a switch would ban an address from all nodes for good. A file keeps the list for the next manager.
/// </summary>
public sealed class AddressBans
{
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly AgentRuntime _runtime;
    private readonly ParameterStore _store;
    private TaskCompletionSource? _added;

    private AddressBans(AgentRuntime runtime)
    {
        _runtime = runtime;
        var file = Path.Combine(runtime.Options.StateDirectory, "address-bans.json");
        _store = new ParameterStore(file, message => runtime.Log(AgentLogLevel.Warning, "addresses", message));
    }

    /// <summary>Lifts bans until it is cancelled.</summary>
    /// <param name="runtime">Runs the addresses.</param>
    /// <param name="tryCleanUp">Cleans up a resource on this node. After false, it is called again later.</param>
    /// <param name="stopping">Ends the work.</param>
    public static async Task RunAsync(AgentRuntime runtime, Func<string, Task<bool>> tryCleanUp, CancellationToken stopping)
    {
        var bans = new AddressBans(runtime);
        runtime.AddressBans = bans;
        List<string> readyBefore = [];
        while (true)
        {
            if (readyBefore.Count == 0) await bans.WhenAny().WaitAsync(stopping);
            await Task.Delay(Poll, runtime.Time, stopping);
            var ready = bans.List().FindAll(IsReady);

            // By the second look the failure has reached the cluster, and the carrier has done more than flicker.
            foreach (var call in ready.IntersectBy(readyBefore, call => call.ResourceId, StringComparer.Ordinal))
            {
                await bans.LiftAsync(call, tryCleanUp);
            }

            readyBefore = ready.ConvertAll(call => call.ResourceId);
        }
    }

    internal bool Contains(string resource)
    {
        lock (_gate) return _store.Memory.Resources.ContainsKey(resource);
    }

    internal void Add(BuiltInCall failed)
    {
        // With another on-fail, the administrator has asked for a failure to last.
        if (failed.Get("CRM_meta_on_fail", "restart") != "restart") return;
        lock (_gate)
        {
            _store.Memory.Remember(failed.ResourceId, failed.Parameters);
            _store.SaveIfChanged();
            _added?.TrySetResult();
        }
    }

    internal void Remove(string resource)
    {
        lock (_gate)
        {
            _store.Memory.Forget(resource);
            _store.SaveIfChanged();
        }
    }

    private static bool IsReady(BuiltInCall call)
    {
        try
        {
            using var network = new HostNetwork();
            return new AddressSite(call, AddressSettings.Read(call), network).IsReady();
        }
        catch (Exception error) when (error is Win32Exception or SocketException or FormatException || Shortage.Is(error))
        {
            return false;
        }
    }

    /// <summary>Ends when there is a ban, so that a healthy node does not poll.</summary>
    private Task WhenAny()
    {
        lock (_gate)
        {
            if (_store.Memory.Resources.Count > 0) return Task.CompletedTask;
            _added = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return _added.Task;
        }
    }

    private List<BuiltInCall> List()
    {
        lock (_gate) return [.. _store.Memory.Resources.Select(entry => new BuiltInCall(_runtime, entry.Key, "start", entry.Value))];
    }

    private async Task LiftAsync(BuiltInCall call, Func<string, Task<bool>> tryCleanUp)
    {
        if (!await tryCleanUp(call.ResourceId)) return;
        _runtime.Log(AgentLogLevel.Information, call.ResourceId, "its network is back, so its failures on this node were cleaned up");

        // If the network has gone again, the start that follows the cleanup may have failed already.
        if (IsReady(call)) Remove(call.ResourceId);
    }
}
