using Mainstay.Qnetd.Voting;
using Mainstay.Ring.Core;
using Mainstay.Totem;

namespace Mainstay.Simulator.Arbitration;

/// <summary>One life of a host with the real <see cref="RingCore"/> and a quorum device.</summary>
/// <param name="world">Where it is.</param>
/// <param name="options">Its ring's.</param>
/// <param name="hosts">All hosts of the cluster as they are now, by id from 1.</param>
internal sealed class VotingNode(DeviceWorld world, RingNodeOptions options, IReadOnlyList<VotingNode> hosts)
{
    private const string DeviceName = "Qdevice";
    private const long Millisecond = 1_000_000;
    private readonly RingOutbox _outbox = new();

    public uint Id { get; } = options.Self.Value;

    public RingCore Ring { get; } = new(options);

    public ulong StoredSequence { get; private set; } = options.StoredRingSequence;

    public PausableProcess Process { get; } = new(world);

    public SimulatedVoter? Device { get; private set; }

    /// <summary>
    /// A host that has stood still with its clock cannot know it: what it believes counts again when its timeouts have run.
    /// </summary>
    public long ExcusedUntil { get; set; }

    /// <summary>Whether it has quorum in a ring that delivers messages, without which no manager acts.</summary>
    public bool ClaimsQuorum => Process.IsAlive
        && Ring is { Quorum.IsQuorate: true, State: TotemState.Operational, IsSynchronised: true };

    /// <summary>Whether it claims quorum, and has no excuse for a wrong claim.</summary>
    public bool CanAct => world.Now >= ExcusedUntil && ClaimsQuorum;

    public void Start() => Do(now => Ring.Start(now, _outbox));

    public void StartDevice(SimulatedArbiter arbiter, VoterSettings settings) => Do(now =>
    {
        if (Device is { Process.IsAlive: true }) return;
        Ring.RegisterDevice(now, 1, DeviceName, _outbox, out _);
        Device = new SimulatedVoter(world, arbiter, settings, poll => Do(then =>
            Ring.PollDevice(then, DeviceName, poll.Casts, new RingId(new NodeId(poll.Ring.Representative), poll.Ring.Sequence), _outbox)));
        Device.Report(Ring.Quorum, isCounted: true);
    });

    public void PowerOff()
    {
        Process.IsAlive = false;
        Device?.PowerOff();
    }

    private void Do(Action<Instant> input) => Process.Do(() =>
    {
        input(new Instant(Process.Clock * Millisecond));
        foreach (ref readonly var output in _outbox.Network.Outputs)
        {
            if (output.Kind == OutputKind.StoreRingSequence) StoredSequence = output.RingSequence;
            if (output.Kind == OutputKind.SendToken) Send(output.Node.Value, output.Bytes.ToArray());
            for (var id = 1u; output.Kind == OutputKind.Multicast && id <= hosts.Count; id++) Send(id, output.Bytes.ToArray());
        }

        foreach (ref readonly var output in _outbox.Outputs)
        {
            if (output.Quorum is { } view) Device?.Report(view, output.Kind == RingOutputKind.QuorumChanged);
        }

        _outbox.Clear();
        Process.WakeAt((Ring.NextDeadline.Nanoseconds / Millisecond) + 1, () => Do(now => Ring.HandleTimeout(now, _outbox)));
    });

    private void Send(uint to, byte[] bytes)
    {
        var target = hosts[(int)to - 1];
        if (world.Passes(Id, to)) world.After(2, () => target.Do(now => target.Ring.HandleDatagram(now, bytes, target._outbox)));
    }
}
