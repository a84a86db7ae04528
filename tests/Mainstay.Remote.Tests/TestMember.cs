using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote.Tests;

/// <summary>The cluster's end of a connection.</summary>
internal sealed class TestMember(RemoteChannel channel) : IDisposable
{
    private static readonly AgentId s_agent = new(AgentStandard.Ocf, "test", "Thing");

    private readonly List<XElement> _unread = [];
    private int _lastNumber;

    public int Send(XElement request)
    {
        request.SetAttributeValue(ExecutorMessages.NumberName, ++_lastNumber);
        channel.Send(request);
        return _lastNumber;
    }

    public Task<XElement> AskAsync(XElement request)
    {
        var number = Send(request);
        return UntilAsync(document => document.Name == "lrmd_reply" && document.Number(ExecutorMessages.NumberName) == number);
    }

    public void Forward(ProxyMessage message)
    {
        var document = message.ToXml();
        document.SetAttributeValue(ExecutorMessages.OperationName, ExecutorOperations.Forward);
        Send(document);
    }

    public async Task OrderAsync(string action, int intervalMs = 0)
    {
        await AskAsync(ExecutorMessages.Register("db", s_agent));
        await AskAsync(ExecutorMessages.Execute(new ResourceAction
        {
            CallId = 0,
            ResourceId = "db",
            Agent = s_agent,
            Name = action,
            IntervalMs = intervalMs,
            TimeoutMs = 120_000,
            Tag = $"{action}-{_lastNumber}",
        }));
    }

    public async Task<ActionResult> ResultAsync(string action) =>
        ExecutorMessages.ReadResult(await UntilAsync(document => document.Text("lrmd_rsc_action") == action), s_agent);

    public async Task<int> RunAsync(string action, int intervalMs = 0)
    {
        await OrderAsync(action, intervalMs);
        return (await ResultAsync(action)).ExitCode;
    }

    public async Task<int> CountMonitorsAsync()
    {
        var request = new XElement("lrmd_command", new XAttribute(ExecutorMessages.OperationName, ExecutorOperations.Recurring));
        return (await AskAsync(request)).Descendants("lrmd_rsc_op").Count();
    }

    /// <summary>Takes the first document that matches, and keeps the others.</summary>
    public async Task<XElement> UntilAsync(Predicate<XElement> isWanted)
    {
        using var limit = new CancellationTokenSource(DaemonUnderTest.Patience);
        while (!_unread.Exists(isWanted))
        {
            _unread.Add(await channel.ReceiveAsync(limit.Token) ?? throw new IOException("the daemon has closed the connection"));
        }

        var wanted = _unread.Find(isWanted)!;
        _unread.Remove(wanted);
        return wanted;
    }

    public bool HasHeard(string operation) => _unread.Exists(document => document.Text(ExecutorMessages.OperationName) == operation);

    public void Dispose() => channel.Dispose();
}
