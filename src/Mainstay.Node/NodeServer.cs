using System.Diagnostics;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Yarp.ReverseProxy.Forwarder;

namespace Mainstay.Node;

/// <summary>
/// The node agent's listeners. TLS serves other hosts and browsers, and a local socket serves the API. A second local
/// socket only shows that the agent is up.
/// </summary>
internal sealed class NodeServer(LocalHost host, AgentSettings settings, IAccounts accounts, TimeProvider clock, TextWriter log)
    : IAsyncDisposable
{
    private const int ConnectionsMax = 1000;
    private readonly HostCertificate _certificate = new(host.Paths);
    private readonly WebProcess _web = new(host.Paths, accounts, clock);
    private readonly Lock _gate = new();
    private (string? Text, SslStreamCertificateContext Context) _served;
    private WebApplication? _application;
    private IDisposable? _alone;
    private WorkerPool? _workers;
    private ListenOptions? _listener;

    /// <summary>
    /// The time for a client's first byte, and again for its handshake. A command on a busy host can need more than the usual 10 s.
    /// </summary>
    public static TimeSpan HandshakeLimit { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The product's version.</summary>
    public static string Version => typeof(NodeServer).Assembly.GetName().Version!.ToString(3);

    /// <summary>The port on which the server listens.</summary>
    public int Port => _listener!.IPEndPoint!.Port;

    /// <summary>All routes that it serves, once it is started.</summary>
    public IReadOnlyList<NodeRoute> Routes { get; private set; } = [];

    /// <summary>Whether access control lists limit a user now.</summary>
    public Func<string, bool> IsUnderAcls { get => field ?? AskWhetherUnderAcls; init; }

    /// <summary>How the workers of requests and tasks are started.</summary>
    public Func<ProcessStartInfo> PrepareWorker { get; init; } = () => Worker.Prepare(host.Paths);

    /// <summary>Begins to listen.</summary>
    public async Task StartAsync()
    {
        _alone = HostFile.TryLock(host.Agent.SocketPath) ?? throw new HostException("another node agent runs on this host");
        HostFile.Delete(host.Agent.SocketPath);
        HostFile.Delete(host.Paths.ApiSocket);
        var tls = new TlsPolicy(settings, log);
        NodeUpkeep.TendCertificate(_certificate, clock.GetUtcNow(), log);
        var fingerprint = _certificate.Fingerprint();
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options => Configure(options, tls));
        builder.Services.AddHttpForwarder();
        _application = builder.Build();
        _application.Run(Endpoints(_application));
        try
        {
            await _application.StartAsync();
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            throw new HostException($"cannot listen on port {settings.Port}: {error.Message} Is a pcsd running?");
        }

        // Any user may open the socket, because requests on it need a token, as they do over TLS.
        File.SetUnixFileMode(host.Paths.ApiSocket, HostFile.Open | UnixFileMode.GroupWrite | UnixFileMode.OtherWrite);
        await log.WriteLineAsync($"listening on port {Port} with the certificate {fingerprint}");
    }

    /// <summary>Ends with SIGTERM or SIGINT.</summary>
    public Task WaitForSignalAsync() => _application!.WaitForShutdownAsync();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_application is not null) await _application.DisposeAsync();
        _web.Dispose();
        _workers?.Dispose();
        _alone?.Dispose();
    }

    private bool AskWhetherUnderAcls(string user) =>
        host.HasCib && _workers!.IsUnderAclsAsync(user).GetAwaiter().GetResult();

    private RequestDelegate Endpoints(WebApplication application)
    {
        var (throttle, auditor) = (new LoginThrottle(clock), new Auditor(host.Paths, clock, log));
        var stopping = application.Lifetime.ApplicationStopping;
        var gate = new Gate(auditor);
        var users = new Accounts(accounts, auditor, clock);
        var callers = new Callers(host.Paths, settings, users, throttle, auditor, clock)
        {
            CaughtUp = Background.RunAsync(() => NodeUpkeep.Try(() => new AccessBook(host.Paths, clock).Share(), log)),
        };
        var feeds = new EventFeeds(host.Paths, clock);
        _workers = new WorkerPool(PrepareWorker, clock);
        var tasks = new TaskBoard(host.Paths, _workers, auditor, clock);
        var others = new OtherClusters(host.Paths, _workers, clock);
        var own = new AgentOperations(host.Paths, callers, tasks, others, IsUnderAcls, clock);
        var api = new ApiEndpoint(callers, own, _workers, tasks, feeds, gate, auditor, stopping);
        var openId = new OpenIdSignIn(new OpenIdSettings(host.Paths, clock), callers, auditor, clock);
        var web = new WebProxyEndpoint(
            _web, callers, gate, feeds, application.Services.GetRequiredService<IHttpForwarder>(), settings, openId);
        var pcsd = new NodeRoutes(
            new CallTable(host, settings, clock),
            new PcsdCallers(host.Paths, users, IsUnderAcls, clock) { CaughtUp = callers.CaughtUp },
            new PcsdLogins(host.Paths, users, throttle, auditor, clock),
            new MetricsEndpoint(host, _workers, gate, clock),
            gate,
            auditor);
        Routes = [.. ApiOperation.All.Select(ApiEndpoint.RouteOf), .. WebProxyEndpoint.Routes, .. pcsd.Routes];
        return context => (context.Request.Path.Value ?? "") switch
        {
            var path when ApiEndpoint.Owns(path) => api.HandleAsync(context),
            _ when NodeRoutes.Source(context) is null => Task.FromResult(context.Response.StatusCode = StatusCodes.Status404NotFound),
            var path when WebProxyEndpoint.Owns(path) => web.HandleAsync(context, stopping),
            _ => pcsd.HandleAsync(context),
        };
    }

    private void Configure(KestrelServerOptions options, TlsPolicy tls)
    {
        options.AddServerHeader = false;
        options.Limits.MaxConcurrentConnections = ConnectionsMax;
        foreach (var name in settings.Addresses)
        {
            var address = HostAddresses.Resolve(name) is [var first, ..]
                ? first
                : throw new HostException($"PCSD_BIND_ADDR: '{name}' does not resolve");
            options.Listen(address, settings.Port, listen => Secure(listen, tls));
        }

        if (settings.Addresses.Count == 0) options.ListenAnyIP(settings.Port, listen => Secure(listen, tls));
        options.ListenUnixSocket(host.Paths.ApiSocket);
        options.ListenUnixSocket(host.Agent.SocketPath, listen => listen.Use(_ => _ => Task.CompletedTask));
    }

    private void Secure(ListenOptions listen, TlsPolicy tls)
    {
        _listener = listen;
        listen.Protocols = HttpProtocols.Http1;
        listen.Use(next => connection => PlainHttpRedirect.HandleAsync(connection, next));
        listen.UseHttps(new TlsHandshakeCallbackOptions
        {
            OnConnection = _ => ValueTask.FromResult(tls.For(Current())),
            HandshakeTimeout = HandshakeLimit,
        });
    }

    /// <summary>
    /// The certificate to serve. New files apply from the next connection. While certificate and key do not match, the
    /// last valid pair is used.
    /// </summary>
    private SslStreamCertificateContext Current()
    {
        lock (_gate)
        {
            try
            {
                if (HostFile.ReadText(_certificate.CertificateFile) is { } text && text != _served.Text)
                {
                    var chain = new X509Certificate2Collection();
                    chain.ImportFromPem(text);
                    var isReplaced = _served.Text is not null;
                    _served = (text, SslStreamCertificateContext.Create(_certificate.Load(), chain, offline: true));
                    if (isReplaced && _certificate.Problem(clock.GetUtcNow()) is { } problem) log.WriteLine(problem);
                }
            }
            catch (Exception error) when (error is HostException or CryptographicException)
            {
                log.WriteLine(error.Message);
            }

            return _served.Context;
        }
    }
}
