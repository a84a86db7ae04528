using Mainstay.Cib;

namespace Mainstay.Manager.Core.Tests.Harness;

/// <summary>Stands in for the core of node1, so that a test decides what one of its parts sees, and in which order.</summary>
/// <param name="state">A state that a simulated cluster of three nodes has reached.</param>
internal sealed class StubReplica(ReplicatedState state) : IReplicaContext
{
    public ManagerIdentity Identity { get; } = new(1, "node1", "stub", "sim");

    public CoreTime Now { get; private set; } = new(1_000_000, 1_800_000_000_000);

    public ReplicaMode Mode => ReplicaMode.Member;

    public ReplicatedState State { get; } = state;

    public SortedSet<uint> Group { get; } = [1, 2];

    public SortedDictionary<uint, ListedNode> Directory { get; } = new()
    {
        [1] = new(1, "node1", 1),
        [2] = new(2, "node2", 1),
        [3] = new(3, "node3", 1),
    };

    public RingQuorum RingQuorum { get; } = new(IsQuorate: true, Members: [1, 2], Votes: 2, ExpectedVotes: 3, Quorum: 2);

    public bool HasQuorumDevice => false;

    public int Protocol => HelloCommand.CurrentProtocol;

    public bool SharesPromises => true;

    public ClusterOptionValues Properties { get; set; } = state.TimelessOptions;

    public List<Command> Sent { get; } = [];

    public void Advance(long ms) => Now = new CoreTime(Now.MonotonicMs + ms, Now.WallMs + ms);

    public ClusterOptionValues Options(ReplicatedState state) => Properties;

    public string NameOf(uint id) => $"node{id}";

    public string NextNonce() => throw new NotSupportedException();

    public void Send(Command command, CoreOutbox outbox)
    {
        Sent.Add(command);
        outbox.Add(new Multicast(ReadOnlyMemory<byte>.Empty));
    }
}
