using System.Net;
using System.Net.Sockets;

namespace Mainstay.Operations.Routines;

/// <summary>Connects to a TCP port again and again, as a client of the service would.</summary>
internal sealed class ConnectionProbe : IDisposable
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_attemptLimit = TimeSpan.FromMilliseconds(250);
    private readonly CancellationTokenSource _end = new();
    private readonly Task<TimeSpan> _gap;
    private volatile bool _isRecovered;

    /// <summary>Begins to probe.</summary>
    /// <exception cref="CommandFailure">The port does not answer now.</exception>
    public ConnectionProbe(string target, TimeProvider clock)
    {
        var endpoint = Check(target);
        _gap = Task.Factory.StartNew(
            () => Measure(endpoint, clock), _end.Token, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    /// <summary>Makes sure that a target is valid and answers.</summary>
    public static IPEndPoint Check(string target)
    {
        if (!IPEndPoint.TryParse(target, out var endpoint) || endpoint.Port == 0)
        {
            throw CommandFailure.Of(
                "drill-probe-invalid", $"'{target:value}' is not an IP address with a port, such as 192.0.2.10:443");
        }

        if (Connects(endpoint, TimeSpan.FromSeconds(3))) return endpoint;
        throw CommandFailure.Of(
            "drill-probe-refused", $"{target:address} accepts no connection before the drill: check address and port");
    }

    /// <summary>Asks the probe to end with its next success. Returns the gap once it has ended.</summary>
    public TimeSpan? Finish()
    {
        _isRecovered = true;
        return _gap.IsCompleted ? _gap.GetAwaiter().GetResult() : null;
    }

    public void Dispose()
    {
        _end.Cancel();
        Task.WaitAny([_gap], CancellationToken.None);
        _end.Dispose();
    }

    private static bool Connects(IPEndPoint endpoint, TimeSpan limit)
    {
        try
        {
            using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            using var timeout = new CancellationTokenSource(limit);
            socket.ConnectAsync(endpoint, timeout.Token).AsTask().GetAwaiter().GetResult();
            return true;
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            return false;
        }
    }

    private TimeSpan Measure(IPEndPoint endpoint, TimeProvider clock)
    {
        var meter = new GapMeter();
        var began = clock.GetTimestamp();
        var waiter = new Waiter(clock, _end.Token);
        while (waiter.Pause(s_interval))
        {
            var mayEnd = _isRecovered;
            var hasConnected = Connects(endpoint, s_attemptLimit);
            meter.Add(clock.GetElapsedTime(began), hasConnected);
            if (mayEnd && hasConnected) break;
        }

        return meter.Total;
    }
}
