using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Operations.Hosts;

/// <summary>
/// The hosts that a command works on. This one is served directly, and needs neither an agent nor a login.
/// </summary>
public sealed class Peers : IDisposable
{
    private readonly HostSession _session;
    private readonly CallTable _own;
    private readonly ConcurrentDictionary<KnownHost, AgentClient> _clients = new();
    private readonly ConcurrentDictionary<string, bool> _isLocal = new(StringComparer.Ordinal);
    private readonly List<(string Name, ITimer Renewal)> _claims = [];
    private readonly Lock _output = new();
    private IDisposable? _alone;

    internal Peers(HostSession session)
    {
        if (session.Options.WorksOnCibFile)
        {
            throw CommandFailure.Of("file-option-unsupported", "Specified option '-f' is not supported in this command");
        }

        _session = session;
        Local = new LocalHost(session.Paths);
        Known = new KnownHosts(session.Paths.AgentDir);
        Settings = new AgentSettings(session.Paths, session.Context.Environment);
        Tokens = new IssuedTokens(session.Paths, session.Context.Clock);
        _own = new CallTable(Local, Settings, session.Context.Clock);
    }

    /// <summary>This host.</summary>
    public LocalHost Local { get; }

    /// <summary>The hosts that this one has a token for.</summary>
    public KnownHosts Known { get; }

    /// <summary>The tokens that this host has given out.</summary>
    public IssuedTokens Tokens { get; }

    /// <summary>The settings of this host's node agent.</summary>
    public AgentSettings Settings { get; }

    /// <summary>The nodes of this host's cluster.</summary>
    public IReadOnlyList<string> Members => Local.Paths.ReadConf()?.NodeNames
        ?? throw CommandFailure.Of(
            "cluster-not-configured-here",
            "cluster is not currently configured on this node: use 'mainstay cluster create' first, or name the nodes");

    /// <summary>Asks all at once, and waits for all.</summary>
    public static List<PeerAnswer<T>> Each<T>(IEnumerable<string> names, Func<string, T> ask)
    {
        var asked = names.Distinct(StringComparer.Ordinal).Select(name => Task.Factory.StartNew(
            () => Try(name, ask), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        return [.. Task.WhenAll(asked).GetAwaiter().GetResult()];
    }

    /// <summary>Asks all hosts at once, which all have to succeed.</summary>
    public static List<T> All<T>(IEnumerable<string> names, Func<string, T> ask) => Require(Each(names, ask));

    /// <summary>Asks one host, which has to succeed.</summary>
    public static T One<T>(string name, Func<string, T> ask) => Require([Try(name, ask)])[0];

    /// <summary>Returns the values, or throws all failures at once.</summary>
    public static List<T> Require<T>(List<PeerAnswer<T>> answers)
    {
        var errors = answers.Select(answer => answer.Error).OfType<Report>().ToList();
        if (errors.Count > 0) throw new CommandFailure(errors);
        return answers.ConvertAll(answer => answer.Value!);
    }

    /// <summary>Asks one host, and returns its failure instead of throwing it.</summary>
    public static PeerAnswer<T> Try<T>(string name, Func<string, T> ask)
    {
        try
        {
            return new(name, ask(name), null);
        }
        catch (HostException failure)
        {
            return new(name, default, failure);
        }
    }

    /// <summary>The hosts that a member must be able to manage: all members, remote nodes and guest nodes.</summary>
    public IReadOnlyList<string> MembersAndRemoteNodes()
    {
        var remotes = _session.Cluster.RemoteNodes()?.Nodes ?? [];
        return [.. Members.Union(remotes.Select(node => node.Name), StringComparer.Ordinal)];
    }

    /// <summary>Returns the names, or the members of the cluster if there are none.</summary>
    public IReadOnlyList<string> OrMembers(IReadOnlyList<string> names) => names.Count > 0 ? names : Members;

    /// <summary>Whether a name means this host. Like the ring, it compares short names and then addresses.</summary>
    public bool IsLocal(string name) => _isLocal.GetOrAdd(name, DecideLocal);

    /// <summary>Whether there are other hosts and none is known here, so that each must be changed by itself.</summary>
    public bool AreStrangers(IEnumerable<string> names)
    {
        var others = names.Where(name => !IsLocal(name)).ToList();
        return others.Count > 0 && others.TrueForAll(name => Known.Find(name) is null);
    }

    /// <summary>How a host is reached.</summary>
    public KnownHost Entry(string name) => Known.Find(name) ?? throw new HostException(Message.Of(
        "host-not-introduced",
        $"the host is not known here: run 'mainstay host invite' there and type the line that it prints here, "
        + $"or 'mainstay host auth {name:host}'"), HostLayer.Login);

    /// <summary>One call to one host.</summary>
    public string Call(string name, HostCall call)
    {
        call = call with { Caller = Principal.Superuser, Origin = _alone is null ? null : Local.Paths.Name };
        return IsLocal(name) ? _own.Serve(call) : CallAgent(name, call);
    }

    /// <inheritdoc cref="Call(string, HostCall)"/>
    public string Call(string name, string call) => Call(name, HostCall.Of(call));

    /// <summary>A call that is answered in JSON.</summary>
    public JsonNode? Ask(string name, HostCall call) => JsonReading.Parse(Call(name, call), "response");

    /// <summary>Makes one of Mainstay's own calls.</summary>
    public T Ask<T>(string name, PreparedCall<T> call) => call.ReadAnswer(Call(name, call.Call));

    /// <summary>Makes one of Mainstay's own calls. The result is null if the host runs pcsd, or a release without that call.</summary>
    public T? AskIfKnown<T>(string name, PreparedCall<T> call)
        where T : class
    {
        try
        {
            return Ask(name, call);
        }
        catch (HostException failure) when (failure.Layer == HostLayer.Version)
        {
            return null;
        }
    }

    /// <summary>Makes one of Mainstay's own calls, which an earlier release does not know.</summary>
    public T AskThisRelease<T>(string name, PreparedCall<T> call)
        where T : class => AskIfKnown(name, call)
        ?? throw new HostException(Message.Of("host-needs-upgrade", "the host runs another release: upgrade all nodes"));

    /// <summary>Makes the same call to all hosts, which all have to succeed.</summary>
    public void Tell(IEnumerable<string> names, HostCall call) => All(names, name => Call(name, call));

    /// <summary>A call over the network, also to this host.</summary>
    public string CallAgent(string name, HostCall call)
    {
        var host = Entry(name);
        var client = _clients.GetOrAdd(host, known => new AgentClient(known, new HostCertificate(Local.Paths)));

        // The parameters are never reported, because they hold keys.
        if (_session.Options.ReportsCalls)
        {
            lock (_output) _session.Emit(Report.Info(
                "sending-call", $"Sending {call.Name:call} to {host.Address:address} port {host.Port:port}"));
        }

        var answer = client.Call(call, LimitOf(call));
        if (client.Fingerprint != host.Fingerprint) Known.Pin(name, client.Fingerprint);
        return answer;
    }

    /// <summary>How long a call may take. A call that stops resources waits as long as the manager does.</summary>
    public TimeSpan LimitOf(HostCall call)
    {
        var isLong = call.Name is "cluster_stop" or "cluster_destroy" or RelayedCommands.Route
            || call.Name == OwnCalls.Run.Name || call.Name == OwnCalls.Database.Name || call.Name == OwnCalls.Volume.Name
            || call.Name == OwnCalls.ChangeServiceFiles.Name
            || call.Name == OwnCalls.ChangeUnit.Name || call.Name == OwnCalls.CheckUrl.Name || call.Name == OwnCalls.CheckCommand.Name;
        return _session.Options.RequestTimeout ?? TimeSpan.FromMinutes(isLong ? 31 : 1);
    }

    /// <summary>Returns the hosts that answer. Any other ends the operation, unless it skips offline hosts.</summary>
    public List<string> Reach(IEnumerable<string> names)
    {
        var answers = Each(names, name => Call(name, "check_auth"));
        var findings = new Findings(_session);
        foreach (var answer in answers.Where(answer => answer.Failure is not null && answer.Name != _session.Options.ExpectedOffline))
        {
            if (_session.Options.SkipOffline)
            {
                _session.Emit(Report.Warning(
                    "offline-host-left-out",
                    $"{answer.Problem:problem}. It is left out: if it stays a node, run 'cluster sync' here "
                    + $"before it starts"));
            }
            else
            {
                findings.Add(answer.Error! with { OverrideHint = ", use --skip-offline to override" });
            }
        }

        findings.StopIfAny();
        return [.. answers.Where(answer => answer.Failure is null).Select(answer => answer.Name)];
    }

    /// <summary>
    /// Keeps other commands off the hosts until this one ends. All commands claim in the order of the names, so that
    /// one of two simultaneous commands gets all hosts.
    /// </summary>
    public void Claim(IEnumerable<string> names)
    {
        // Even a short claim would make a step of the routine fail.
        _session.RefuseDuringRoutine();
        _alone ??= HostFile.TryLock(Path.Combine(Local.Paths.RunDir, "command"))
            ?? throw CommandFailure.Of(
                "host-busy-here",
                "this host is busy with another command that changes the cluster: try again when that has ended");
        var call = OwnCalls.Claim.With(_session.Options.Purpose);
        var unclaimed = names.Except(_claims.Select(claim => claim.Name), StringComparer.Ordinal);
        foreach (var name in unclaimed.Order(StringComparer.Ordinal).ToList())
        {
            // pcsd knows no claims.
            if (One(name, host => AskIfKnown(host, call)) is null) continue;
            var period = HostClaim.Lease / 3;
            var renewal = _session.Context.Clock.CreateTimer(_ => Try(name, host => Ask(host, call)), null, period, period);
            _claims.Add((name, renewal));
        }

        // A routine stores its record and then looks for claims. Of two that begin together, at least one thus sees the other.
        _session.RefuseDuringRoutine();
    }

    /// <summary>Does something on several hosts; if it fails anywhere, it is rolled back on all.</summary>
    /// <param name="names">The hosts.</param>
    /// <param name="change">What is done.</param>
    /// <param name="rollBack">Puts one host back; it must do no harm where the change has not come.</param>
    /// <param name="remedy">What to do about a host that cannot be put back.</param>
    public static void AllOrNothing(
        IReadOnlyList<string> names, Action change, Func<string, object> rollBack, Message remedy)
    {
        try
        {
            change();
        }
        catch (Exception error) when (error is CommandFailure or HostException)
        {
            var failures = Each(names, rollBack).Where(answer => answer.Failure is not null);
            var left = failures.Select(answer => answer.Name).ToList();
            var causes = error is CommandFailure failure ? failure.Reports : [((HostException)error).ToReport()];
            var outcome = left.Count == 0
                ? Report.Error("change-rolled-back", $"The change was rolled back on {OptionNames.Quoted(names):hosts}")
                : Report.Error(
                    "change-partly-rolled-back",
                    $"The change was rolled back, except on {OptionNames.Quoted(left):hosts}: {remedy:remedy}");
            throw new CommandFailure([.. causes, outcome]);
        }
    }

    /// <summary>Releases the claimed hosts.</summary>
    public void Dispose()
    {
        foreach (var (_, renewal) in _claims) renewal.DisposeAsync().AsTask().Wait();
        Each(_claims.Select(claim => claim.Name), name => Ask(name, OwnCalls.Release.With(NoData.Value)));
        foreach (var client in _clients.Values) client.Dispose();
        _alone?.Dispose();
    }

    private bool DecideLocal(string name)
    {
        if (name == Local.Paths.Name) return true;
        if (Local.Paths.Node is not null) return false;

        // A token that this host has not issued is for another host.
        if (Known.Find(name) is { } known && Tokens.UserOf(known.Token) is null) return false;
        if (HasOwnShortName(name)) return true;

        // Addresses decide only if no node has this host's name.
        var nodes = Try(name, _ => Local.Paths.ReadConf()).Value?.Nodes ?? [];
        if (nodes.Any(node => HasOwnShortName(node.NodeName))) return false;
        return nodes.Any(node => node.NodeName == name && HasOwnAddress(node));
    }

    private bool HasOwnShortName(string name) =>
        name.Split('.')[0].Equals(Local.Paths.Name.Split('.')[0], StringComparison.OrdinalIgnoreCase);

    private static bool HasOwnAddress(CorosyncConf node) =>
        node.Addresses.SelectMany(link => HostAddresses.Resolve(link.Address)).Intersect(HostAddresses.Own()).Any();
}
