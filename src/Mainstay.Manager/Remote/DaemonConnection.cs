using System.Net.Sockets;
using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.Manager.Remote.Proxy;
using Mainstay.RemoteProtocol;

namespace Mainstay.Manager.Remote;

/// <summary>
/// A connection to the daemon of a remote node (spec/remote.md section 4). It passes events to the core, which makes
/// the decisions. Bad input from the daemon can end only this connection.
/// </summary>
internal sealed class DaemonConnection(OpenRemote order, RemoteServices services)
{
    /// <summary>After so many documents the reader waits for the core, so that a daemon cannot fill this manager's memory.</summary>
    private const int DocumentsPerTurn = 64;

    private const int DescriptionLengthMax = 40;

    private static readonly TimeSpan s_dialLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_greetingLimit = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Unsolicited reports of a daemon go to all members. A pause after each report keeps them from flooding the ring.
    /// </summary>
    private static readonly TimeSpan s_unaskedPause = TimeSpan.FromMilliseconds(10);

    /// <summary>What the daemon has sent before the core knew of the connection.</summary>
    private readonly List<XElement> _early = [];

    private volatile RemoteChannel? _channel;
    private volatile RemoteActions? _actions;
    private volatile bool _awaitsPoke;
    private volatile bool _isMainstay;
    private ToolProxy? _proxy;
    private int _lastNumber;

    private RemoteSession Session => order.Session;

    /// <summary>Opens a TCP connection. That alone does not affect the daemon's other clients.</summary>
    public static async Task<Socket> DialAsync(string server, int port, CancellationToken closed)
    {
        try
        {
            return await TcpDialer.ConnectAsync(server, port, s_dialLimit, closed).ConfigureAwait(false);
        }
        catch (ArgumentException error)
        {
            throw new RemoteRefusedException($"'{server}' is no host name or address", error);
        }
        catch (TimeoutException error)
        {
            throw new IOException(error.Message, error);
        }
    }

    /// <summary>Connects, and serves the connection until either side ends it.</summary>
    public async Task RunAsync(CancellationToken closed)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(closed);
        try
        {
            var socket = await DialAsync(order.Server, services.Settings.ResolvePort(order.Port), closed).ConfigureAwait(false);
            var opened = await GreetAsync(socket, ending.Token).ConfigureAwait(false);
            services.Loop.Post(opened);
            await ServeAsync(closed).ConfigureAwait(false);
            services.Loop.Post(new RemoteClosedInput(Session, "the daemon has closed the connection", IsRefusal: false));
        }
        catch (Exception error) when (!closed.IsCancellationRequested)
        {
            var isExpected = error is IOException or SocketException or InvalidDataException;
            if (!isExpected) services.Logger.RemoteFault(Session.Node, error.ToString());
            services.Loop.Post(new RemoteClosedInput(Session, WireXml.Clean(error.Message), error is RemoteRefusedException));
        }
        finally
        {
            _channel?.Dispose();
            await ending.CancelAsync().ConfigureAwait(false);
        }
    }

    public void Poke()
    {
        _awaitsPoke = true;
        Send(ExecutorMessages.Poke());
    }

    /// <summary>Pacemaker's daemon is not told, because sbd decides when its host resets.</summary>
    public void ExtendPromise(int watchdogMs)
    {
        if (_isMainstay) Send(ExecutorMessages.ExtendPromise(watchdogMs));
    }

    public void AnswerShutdown(bool isAccepted)
    {
        // The daemon waits for this answer, and the core may close the connection right after it.
        _channel?.DropLateData(isDropped: false);
        Forward(new ProxyMessage(isAccepted ? ProxyOperation.ShutdownAccepted : ProxyOperation.ShutdownDeclined, Session: null));
    }

    public void Order(CoreOutput output) => _actions?.Order(output);

    /// <summary>The number that the next request gets.</summary>
    private int NextNumber() => Interlocked.Increment(ref _lastNumber) & int.MaxValue;

    private void Send(XElement request) => Send(request, NextNumber());

    private bool Send(XElement request, int number)
    {
        request.SetAttributeValue(ExecutorMessages.NumberName, number);
        request.SetAttributeValue(ExecutorMessages.TypeName, "request");
        return _channel?.Send(request) != false;
    }

    private bool Forward(ProxyMessage message)
    {
        var document = message.ToXml();
        document.SetAttributeValue(ExecutorMessages.OperationName, ExecutorOperations.Forward);
        return Send(document, NextNumber());
    }

    private async Task<RemoteOpenedInput> GreetAsync(Socket socket, CancellationToken ended)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ended);
        limit.CancelAfter(s_greetingLimit);
        try
        {
            _channel = await RemoteChannel.OpenAsync(socket, services.Settings, isServer: false, limit.Token).ConfigureAwait(false);

            // An order that arrives after this connection's end would act behind the back of the node's next owner.
            _channel.DropLateData(isDropped: true);
            var welcome = await RegisterAsync(limit.Token).ConfigureAwait(false);
            _isMainstay = welcome.Text(ExecutorMessages.MainstayVersionName) is not null;
            var tools = new ToolGeneration(_isMainstay, IsOld: welcome.Text("lrmd_protocol_version") is "1.0" or "1.1");
            _proxy = new ToolProxy(new ProxyContext(Session.Node, order.WatchdogMs is null, tools, services), Forward, ended);
            _actions = new RemoteActions(Session, services, NextNumber, Send);
            if (order.WatchdogMs is { } watchdogMs) await CheckWatchdogAsync(watchdogMs, limit.Token).ConfigureAwait(false);
            var running = welcome.Text(ExecutorMessages.RunningName)?.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return new RemoteOpenedInput(Session, Describe(welcome)) { Running = running };
        }
        catch (OperationCanceledException late) when (!ended.IsCancellationRequested)
        {
            throw new IOException($"the daemon has not answered within {s_greetingLimit.TotalSeconds} s", late);
        }
    }

    private async Task<XElement> RegisterAsync(CancellationToken limit)
    {
        Send(ExecutorMessages.Hello($"mainstay-{services.Identity.NodeName}"));
        while (await _channel!.ReceiveAsync(limit).ConfigureAwait(false) is { } document)
        {
            if (document.Text(ExecutorMessages.TypeName) != "reply") continue;
            if (document.Number("lrmd_rc") is 0 && document.Text("lrmd_clientid") is not null) return document;
            throw new RemoteRefusedException($"the daemon has refused this member with code {document.Number("lrmd_rc")}");
        }

        // With certificates, the daemon judges this member only after the member's part of the handshake is complete.
        throw new IOException("the daemon has closed the connection after the handshake; its log says why");
    }

    /// <summary>
    /// Checks the remote host's watchdog. A daemon that cannot meet the timeout exits without a reply, so the reply to
    /// a later poke proves success.
    /// </summary>
    private async Task CheckWatchdogAsync(int watchdogMs, CancellationToken limit)
    {
        Send(ExecutorMessages.Check(watchdogMs));
        if (watchdogMs == 0) return;
        var number = NextNumber();
        Send(ExecutorMessages.Poke(), number);
        try
        {
            while (await _channel!.ReceiveAsync(limit).ConfigureAwait(false) is { } document)
            {
                if (document.Text(ExecutorMessages.TypeName) == "reply" && document.Number(ExecutorMessages.NumberName) == number) return;
                if (_early.Count >= DocumentsPerTurn) throw new InvalidDataException("the daemon talks, but does not answer");
                _early.Add(document);
            }
        }
        catch (IOException)
        {
            // A process that ends with unread requests resets its connections.
        }

        throw new RemoteRefusedException(
            $"the host has no watchdog that resets it within {watchdogMs / 1000} s, as stonith-watchdog-timeout demands; "
            + "give it one, or leave it out of pcmk_host_list of the fence device 'watchdog'");
    }

    private static RemoteDaemonFacts Describe(XElement welcome)
    {
        var description = welcome.Text(ExecutorMessages.MainstayVersionName) is { } version
            ? $"mainstay-remote {version}"
            : $"pacemaker-remoted (protocol {welcome.Text("lrmd_protocol_version")})";
        return new RemoteDaemonFacts(description[..Math.Min(description.Length, DescriptionLengthMax)].ReplaceLineEndings(" "))
        {
            UptimeSeconds = welcome.Number("uptime") is >= 0 and <= int.MaxValue and var seconds ? seconds : null,
            StartsInStandby = welcome.Text("node_start_state") switch { "standby" => true, "online" => false, _ => null },
        };
    }

    private async Task ServeAsync(CancellationToken closed)
    {
        foreach (var document in _early) await TakeAsync(document).ConfigureAwait(false);
        _early.Clear();
        var count = 0;
        while (await _channel!.ReceiveAsync(closed).ConfigureAwait(false) is { } document)
        {
            await TakeAsync(document).ConfigureAwait(false);
            if (++count % DocumentsPerTurn == 0) await services.Loop.QueryAsync(static _ => true).WaitAsync(closed).ConfigureAwait(false);
        }
    }

    private async Task TakeAsync(XElement document)
    {
        if (document.Text(ExecutorMessages.TypeName) == "reply")
        {
            _actions!.TakeReply(document);
            return;
        }

        if (ProxyMessage.Read(document) is { } message)
        {
            if (message.Operation == ProxyOperation.ShutdownRequest) await AskForShutdownAsync().ConfigureAwait(false);
            else _proxy!.Take(message);
            return;
        }

        switch (document.Text(ExecutorMessages.OperationName))
        {
            case ExecutorOperations.Execute:
                var wasOrdered = await _actions!.TakeResultAsync(document).ConfigureAwait(false);
                if (!wasOrdered) await Task.Delay(s_unaskedPause).ConfigureAwait(false);
                break;
            case ExecutorOperations.Poke when _awaitsPoke:
                _awaitsPoke = false;
                Signal(RemoteSignal.Alive);
                break;
            case ExecutorOperations.NewClient:
                Signal(RemoteSignal.NewClient);
                break;
            default:
                break;
        }
    }

    private Task AskForShutdownAsync()
    {
        Signal(RemoteSignal.ShutdownRequest);
        return Task.Delay(s_unaskedPause);
    }

    private void Signal(RemoteSignal signal) => services.Loop.Post(new RemoteSignalInput(Session, signal));
}
