using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Agents.Systemd;

/// <summary>
/// Ends what the unit of a resource has started: the job of a timer or a path, the servers of a socket, and the units that
/// <c>protect</c> has found behind it. A unit with the cluster's drop-in is a resource itself, and gets a stop of its own.
/// </summary>
/// <remarks>An instance serves one action. A failed call ends the work with that reply, and the action can repeat it.</remarks>
internal sealed class HeldUnits(AgentRuntime runtime, ResourceAction action, ActionTime time, CancellationToken cancellationToken)
{
    /// <summary>The part of the stop's timeout in which a job may end by itself.</summary>
    private const double GraceShare = 1.0 / 3;

    private static readonly string s_parameter = $"CRM_meta_{ProtectedUnits.HeldMeta.Replace('-', '_')}";

    private readonly SystemdManager _systemd = runtime.Systemd;
    private readonly string _unit = SystemdManager.UnitName(action.Agent.Type);

    /// <summary>Whether a stop has begun and not finished, as when the manager died while it waited for a job.</summary>
    public bool IsStopUnfinished => File.Exists(Mark);

    private string Mark => Path.Combine(runtime.Options.StateDirectory, $"{_unit}.stopping");

    private string[] Named => ProtectedUnits.Split(action.Parameters.GetValueOrDefault(s_parameter));

    /// <summary>Notes that the state of the unit itself will no longer tell whether the service runs.</summary>
    public void BeginStop()
    {
        if (!IsTrigger(_unit) && Named.Length == 0) return;
        try
        {
            Directory.CreateDirectory(runtime.Options.StateDirectory);
            File.WriteAllBytes(Mark, []);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full disk must not fail the stop.
        }
    }

    public void ForgetStop()
    {
        if (IsStopUnfinished) File.Delete(Mark);
    }

    /// <summary>Ends the units after the stop of their holder. The values of the reply are those that still run.</summary>
    public async Task<BusReply> EndAsync(string unitPath)
    {
        var announced = new HashSet<string>(StringComparer.Ordinal);
        while (true)
        {
            var found = await FindAsync(unitPath);
            if (found.IsError) return found;
            var busy = new List<string>();
            foreach (var unit in found.Values)
            {
                var state = await ReadStateAsync(unit);
                if (SystemdActions.IsTransientError(state)) return state;
                if (state.Values is not [var name] || name is "inactive" or "failed") continue;
                busy.Add(unit);
                await PressAsync(unit, name, announced);
            }

            if (busy.Count == 0 || time.IsNearlyOver) return found with { Values = busy };
            await time.PauseAsync();
        }
    }

    private static bool IsTrigger(string unit) => Path.GetExtension(unit) is ".timer" or ".path" or ".socket";

    private async Task<BusReply> FindAsync(string unitPath)
    {
        var started = new BusReply("", "", []);
        if (IsTrigger(_unit)) started = await FindTriggeredAsync(unitPath);
        if (started.IsError) return started;
        var units = started.Values.Union(Named, StringComparer.Ordinal)
            .Where(unit => !SystemdManager.IsTemplate(unit) && !UnitDropIn.IsControlled(unit));
        return started with { Values = [.. units.OrderByDescending(IsTrigger)] };
    }

    // At a reload, systemd forgets which socket has started an instance. Its name begins with the number of the connection.
    private async Task<BusReply> FindTriggeredAsync(string unitPath)
    {
        var accepts = await _systemd.GetAcceptAsync(unitPath, cancellationToken);
        if (SystemdActions.IsTransientError(accepts)) return accepts;
        if (accepts.Values is not ["true"])
        {
            return await _systemd.GetPropertyAsync(unitPath, "Triggers", cancellationToken, ReplyShape.VariantStrings);
        }

        var prefix = $"{Path.GetFileNameWithoutExtension(_unit).Split('@')[0]}@";
        var loaded = await _systemd.ListLoadedAsync(cancellationToken);
        return loaded with { Values = [.. loaded.Values.Where(IsInstance)] };

        bool IsInstance(string unit) => unit.StartsWith(prefix, StringComparison.Ordinal)
            && char.IsAsciiDigit(unit[prefix.Length])
            && unit.Contains('-', StringComparison.Ordinal)
            && Path.GetExtension(unit) == ".service";
    }

    // A unit stays inactive while its start waits for other units, so its job is read first.
    private async Task<BusReply> ReadStateAsync(string unit)
    {
        var job = await _systemd.ReadAsync(unit, "Job", ReplyShape.VariantJob, cancellationToken);
        if (job.IsError) return job;
        var state = await _systemd.ReadAsync(unit, "ActiveState", ReplyShape.VariantString, cancellationToken);
        return job.Values is [not "0"] && state.Values is ["inactive" or "failed"] ? state with { Values = ["queued"] } : state;
    }

    private async Task PressAsync(string unit, string state, HashSet<string> announced)
    {
        var isJob = Path.GetExtension(_unit) is ".timer" or ".path" && await IsWorkingAsync(unit, state);
        if (isJob && time.Used < GraceShare)
        {
            if (announced.Add(unit)) runtime.Log(AgentLogLevel.Information, action.ResourceId, $"the stop waits for the job {unit}");
            return;
        }

        if (isJob && announced.Remove(unit))
        {
            runtime.Log(AgentLogLevel.Warning, action.ResourceId, $"the job {unit} is stopped before its end: raise the stop's timeout");
        }

        if (state != "deactivating") await _systemd.QueueStopAsync(unit, cancellationToken);

        // A failed stop would get the node fenced.
        if (time.IsLate) await _systemd.KillAsync(unit, cancellationToken);
    }

    private async Task<bool> IsWorkingAsync(string unit, string state)
    {
        if (state is "activating" or "queued") return true;
        var detail = await _systemd.ReadAsync(unit, "SubState", ReplyShape.VariantString, cancellationToken);
        return detail.Values is ["running"] && !IsTrigger(unit);
    }
}
