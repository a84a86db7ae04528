using System.ComponentModel;
using System.Net.Sockets;
using System.Text;
using Mainstay.Agents.BuiltIn;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.Addresses;

/// <summary>One start, stop or monitor of <c>ocf:mainstay:Address</c>.</summary>
internal sealed class AddressAction(BuiltInCall call, AddressSettings settings, HostNetwork network, ActionTime time)
{
    private static readonly RunOutcome Success = RunOutcome.Done(OcfExitCode.Success);

    private readonly AddressSite _site = new(call, settings, network);
    private readonly AddressNote _note = new(call);

    private AgentRuntime Runtime => call.Runtime;

    public async Task<RunOutcome> StartAsync()
    {
        if (Runtime.RingAddresses.All.Contains(settings.Address) && _site.FindCopies().Count == 0)
        {
            return RunOutcome.Done(OcfExitCode.NotConfigured, $"{settings.Address} is a node's address in corosync.conf: correct ip");
        }

        // The resource has waited in vain for this network before. A second wait would only keep it from a node that works.
        var hasWaited = Runtime.AddressBans?.Contains(call.ResourceId) == true;
        while (true)
        {
            var place = _site.FindPlace();
            var fault = place is null ? null : _site.FaultOf(place.Link);
            if (place is not null && fault is null) return Start(place);
            if (hasWaited || time.IsNearlyOver || (place is null && time.Elapsed >= settings.ToleratedLoss))
            {
                Runtime.AddressBans?.Add(call);
                return fault is null ? NotHere(_site.WhyNoPlace()) : RunOutcome.Done(OcfExitCode.Generic, fault);
            }

            await time.PauseAsync();
        }
    }

    /// <summary>Deletes the address, and succeeds only when the kernel no longer lists it.</summary>
    public async Task<RunOutcome> StopAsync()
    {
        while (true)
        {
            _site.FindCopies().ForEach(Delete);
            if (_site.FindCopies().Count == 0) break;
            if (time.IsNearlyOver)
            {
                return RunOutcome.Done(OcfExitCode.Generic, $"this host still has {settings.Address}: find out what adds it again");
            }

            await time.PauseAsync();
        }

        _note.Delete();
        return Success;
    }

    /// <summary>Reports a fault of a running address only when it has lasted for the tolerated time.</summary>
    public async Task<RunOutcome> MonitorAsync()
    {
        while (true)
        {
            var outcome = Inspect();
            if (Runtime.Addresses?.Find(call.ResourceId) is not { } held || !held.Address.Address.Equals(settings.Address)) return outcome;
            if (outcome.ExitCode == OcfExitCode.Success)
            {
                held.FaultSince = null;
                return outcome;
            }

            var since = held.FaultSince ?? Runtime.Elapsed();
            held.FaultSince = since;
            if (Runtime.Elapsed() - since >= settings.ToleratedLoss) return GiveUp(outcome);
            var isMissing = outcome.ExitCode == OcfExitCode.NotRunning;
            if (time.IsNearlyOver)
            {
                // The timeout is shorter than the tolerated loss, so the next monitor goes on waiting.
                Runtime.Addresses.LookAgain(call.ResourceId);
                return isMissing && !call.IsRecurring ? GiveUp(outcome) : Success;
            }

            // A stop or a maintenance ends the recurring monitor, and a probe must only report what it finds.
            if (isMissing && call.IsRecurring) await RestoreAsync(held, lostAfter: since - settings.ToleratedLoss);
            await time.PauseAsync();
        }
    }

    /// <summary>With this code the cluster tries another node, whose interfaces may fit.</summary>
    private static RunOutcome NotHere(string reason) => RunOutcome.Done(OcfExitCode.InvalidParameter, reason);

    private RunOutcome Start(AddressPlace place)
    {
        var address = place.Address;
        if (address.Address.Equals(address.Broadcast))
        {
            return RunOutcome.Done(OcfExitCode.NotConfigured, $"{address.Address} is the broadcast address of its network: correct ip");
        }

        if (Encoding.UTF8.GetByteCount(address.Label ?? "") > AddressSettings.NameSizeMax)
        {
            return NotHere($"the label {address.Label} has more than {AddressSettings.NameSizeMax} bytes: shorten iflabel");
        }

        if (_site.FindCopies().Count == 0) Add(address);
        Runtime.Announcer.Begin(call.ResourceId, settings, place.Link);
        Runtime.Addresses?.Add(call.ResourceId, address, place.Link);
        Runtime.AddressBans?.Remove(call.ResourceId);
        return Success;
    }

    private void Add(HostAddress address)
    {
        _note.Write(address);
        network.Add(address);
    }

    private void Delete(HostAddress address)
    {
        try
        {
            // Another resource may be adding its address right now, so it does not matter whether there are others yet.
            if (address.IsPrimary) network.PromoteSecondaries(address.LinkIndex);
        }
        catch (Win32Exception error)
        {
            Warn($"promote_secondaries cannot be set, so other addresses may vanish with {address.Address}: {error.Message}");
        }

        network.Delete(address);
    }

    private RunOutcome Inspect()
    {
        var address = _site.FindCopies().FirstOrDefault();
        if (address is null || network.FindLink(address.LinkIndex) is not { } link)
        {
            return RunOutcome.Done(OcfExitCode.NotRunning, $"this host does not have {settings.Address}");
        }

        // A manager that has restarted learns of the address only here.
        Runtime.Addresses?.Add(call.ResourceId, address, link);
        return _site.FaultOf(link) is { } fault ? RunOutcome.Done(OcfExitCode.Generic, fault) : Success;
    }

    private RunOutcome GiveUp(RunOutcome outcome)
    {
        // The cluster may now start the address elsewhere, so it must never be restored here.
        if (outcome.ExitCode == OcfExitCode.NotRunning) Runtime.Addresses?.Remove(call.ResourceId);
        if (!_site.IsReady()) Runtime.AddressBans?.Add(call);
        return outcome;
    }

    /// <summary>Adds the address again if it is still this node's, and no other host answers for it.</summary>
    private async Task RestoreAsync(HeldAddress held, TimeSpan lostAfter)
    {
        bool MayRestore() => held.MayBeRestored(lostAfter, Runtime.IsManaged(call.ResourceId), Runtime.Elapsed());

        if (!MayRestore() || FindPlaceAgain(held) is not { } asked) return;
        try
        {
            using var question = new RivalQuestion(asked);
            var deadline = time.Elapsed + RivalQuestion.AnswerTime;
            while (time.Elapsed < deadline)
            {
                if (time.IsNearlyOver) return;
                await time.PauseAsync();
            }

            if (question.IsAnswered())
            {
                held.Yield();
                Warn($"{settings.Address} was deleted from {held.LinkName}, and is not added again, because another host answers for it");
                return;
            }

            // The resource and the interface may have changed during the wait.
            if (!MayRestore() || FindPlaceAgain(held) is not { } place || _site.FindCopies().Count > 0) return;
            Add(place.Address);
            held.NoteRestoration(Runtime.Elapsed());
            Runtime.Announcer.Begin(call.ResourceId, settings, place.Link);
            Warn($"{settings.Address} was deleted from {place.Link.Name} outside the cluster, and has been added again");
        }
        catch (Exception error) when (error is Win32Exception or SocketException)
        {
            // The interface is still being set up. The monitor tries again, and fails when the tolerated time is over.
        }
    }

    /// <summary>Where a lost address belongs. It is null until its interface is ready for it.</summary>
    private AddressPlace? FindPlaceAgain(HeldAddress held)
    {
        if (network.FindLink(held.LinkName) is not { IsUp: true } link || _site.FaultOf(link) is not null) return null;
        var address = _site.Describe(link, held.Address.PrefixLength, held.Address.OmitsRoute);

        // Ahead of the host's own address it would become the primary one, and so the source of the host's connections.
        if (held.WentWithPrimary && !network.AddressesLike(address.Address).Exists(other => other.IsNeighbourOf(address))) return null;
        return new AddressPlace(address, link);
    }

    private void Warn(string message) => Runtime.Log(AgentLogLevel.Warning, call.ResourceId, message);
}
