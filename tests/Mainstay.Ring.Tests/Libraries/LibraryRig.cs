using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Libraries;
using Mainstay.Totem;

namespace Mainstay.Ring.Tests.Libraries;

/// <summary>
/// The libraries' server on a ring of one node, with real sockets and files, and with time that the test makes.
/// </summary>
internal sealed class LibraryRig : ILibraryHost, IDisposable
{
    private const string Settings = """
        totem {
            version: 2
            cluster_name: rig
            transport: udpu
        }
        quorum {
            provider: corosync_votequorum
            device {
                model: net
                votes: 1
            }
        }
        nodelist {
            node {
                nodeid: 1
                ring0_addr: 127.0.0.1
            }
            node {
                nodeid: 2
                ring0_addr: 127.0.0.2
            }
        }

        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-libraries-");
    private readonly RingLog _log = new("test");
    private readonly RingOutbox _outbox = new();
    private readonly Loopback _loopback = new();
    private readonly RingStatisticsMap _statistics = new(new LoopMeter());
    private readonly PollDescriptor[] _polled = new PollDescriptor[128];
    private readonly Action _carryOut;

    public LibraryRig(LibraryOptions? options = null)
    {
        _carryOut = CarryOut;
        _log.Apply(LoggingSettings.Default with { ToStderr = false, ToSyslog = false });
        var file = Path.Combine(_folder.FullName, "corosync.conf");
        File.WriteAllText(file, Settings);
        Configuration = ConfigurationFile.Load(new RingArguments { ConfigFile = file, NodeId = 1 }, null, out var problems)
            ?? throw new InvalidOperationException(string.Join('\n', problems));
        Context = new LibraryContext(new RingCore(RingNodeOptions.FromConfiguration(Configuration, 0, 0, out _)!), _outbox, this, _log)
        {
            Options = (options ?? new LibraryOptions()) with
            {
                SocketPrefix = _folder.Name + "-",
                SharedMemory = _folder.CreateSubdirectory("shm").FullName,
            },
        };
        Server = new LibraryServer(Enum.GetValues<LibraryService>(), Context);
        Context.Node.Start(Now, _outbox);
        RunUntil(() => Context.Node.AcceptsRequests);
    }

    public RingConfiguration Configuration { get; }

    public LibraryContext Context { get; }

    public LibraryServer Server { get; }

    public Instant Now { get; private set; } = Instant.FromMilliseconds(1_000_000);

    /// <summary>Turns the loop until the condition holds.</summary>
    public void RunUntil(Func<bool> condition)
    {
        for (var turn = 0; !condition(); turn++)
        {
            Assert.True(turn < 100_000, "the condition has not come true");
            Turn();
        }
    }

    /// <summary>One turn of the daemon's loop, which takes a millisecond.</summary>
    public unsafe void Turn()
    {
        Now += TimeSpan.FromMilliseconds(1);
        var polled = _polled.AsSpan(0, Server.DescriptorCount);
        Server.Describe(Now, polled);
        var noWait = default(TimeSpecification);
        fixed (PollDescriptor* first = polled) _ = Native.Poll(first, (nuint)polled.Length, &noWait, null);
        Server.Read(Now, polled);
        for (var left = _loopback.Count; left > 0 && _loopback.TryTake(out var buffer, out var size); left--)
        {
            Context.Node.HandleDatagram(Now, buffer.AsSpan(0, size), _outbox);
            _loopback.Return(buffer);
            CarryOut();
        }

        if (Context.Node.NextDeadline <= Now) Context.Node.HandleTimeout(Now, _outbox);
        CarryOut();
        Server.Serve(Now, _carryOut);
        Server.Flush(Now, _carryOut);
    }

    public bool Admits(uint userId, uint groupId) => true;

    public IEnumerable<LinkStatus> LinkStates() => [];

    public RingStatisticsMap RecentStatistics(Instant now) => _statistics;

    public void RunElsewhere(Action work) => work();

    public void AddClient(ClientStatistics client)
    {
    }

    public void RemoveClient(int number, ClientStatistics client)
    {
    }

    public void HandleKeyChange(Instant now, string key)
    {
    }

    public void RequestReload(Instant now, int client, uint request)
    {
    }

    public void ReopenLogs()
    {
    }

    public void Dispose()
    {
        Server.Dispose();
        _log.Dispose();
        _folder.Delete(recursive: true);
    }

    private void CarryOut()
    {
        foreach (ref readonly var output in _outbox.Network.Outputs)
        {
            var comesBack =
                output.Kind == OutputKind.SendToken || (output.Kind == OutputKind.Multicast && !output.IsHeldBySelf);
            if (comesBack) _loopback.Add(output.Bytes.Span);
        }

        foreach (ref readonly var output in _outbox.Outputs) Server.Deliver(output);
        _outbox.Clear();
    }
}
