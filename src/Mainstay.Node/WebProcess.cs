using System.ComponentModel;
using System.Diagnostics;
using Mainstay.Api;
using Mainstay.Hosts;

namespace Mainstay.Node;

/// <summary>
/// Manages the <c>mainstay-web</c> process. The first request starts it, and it is stopped after an idle period.
/// </summary>
internal sealed class WebProcess : IDisposable
{
    /// <summary>
    /// The user that the package creates for the process. If it is missing, the process runs as the agent's user.
    /// </summary>
    private const string User = "mainstay-web";
    private static readonly TimeSpan s_idleLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_startLimit = TimeSpan.FromSeconds(60);
    private readonly HostPaths _paths;
    private readonly IAccounts _accounts;
    private readonly string _socket;
    private readonly HttpMessageInvoker _connection;
    private readonly ITimer _idle;
    private readonly Lock _gate = new();
    private Process? _process;
    private Task<string?>? _ready;
    private int _requests;

    /// <summary>Prepares the connection without starting the process.</summary>
    public WebProcess(HostPaths paths, IAccounts accounts, TimeProvider clock)
    {
        (_paths, _accounts, _socket) = (paths, accounts, Path.Combine(paths.RunDir, "web", "web.sock"));
        _connection = new HttpMessageInvoker(ApiClient.HandlerFor(_socket));
        _idle = clock.CreateTimer(_ => EndIfIdle(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// Returns a connection once the process listens. The caller must call <see cref="Leave"/> afterwards.
    /// </summary>
    /// <exception cref="HostException">The process does not start.</exception>
    public async Task<HttpMessageInvoker> EnterAsync()
    {
        Task<string?> ready;
        lock (_gate)
        {
            if (_process is not { HasExited: false }) Start();
            (ready, _requests) = (_ready!, _requests + 1);
        }

        await ((Task)ready.WaitAsync(s_startLimit)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (ready is { IsCompletedSuccessfully: true, Result: not null }) return _connection;
        Leave();
        throw new HostException("the web interface does not start: the node agent's log says why");
    }

    /// <summary>Ends a request.</summary>
    public void Leave()
    {
        lock (_gate)
        {
            if (--_requests == 0) _idle.Change(s_idleLimit, Timeout.InfiniteTimeSpan);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _idle.Dispose();
        _connection.Dispose();
        lock (_gate) End();
    }

    private void Start()
    {
        End();
        var program = Path.Combine(AppContext.BaseDirectory, "web", "mainstay-web");
        if (!File.Exists(program)) throw new HostException($"the web interface is not installed: {program} is missing");
        var folder = Path.GetDirectoryName(_socket)!;
        HostFile.Delete(folder);
        Directory.CreateDirectory(folder, HostFile.Private | UnixFileMode.UserExecute);
        var start = new ProcessStartInfo(program, [_socket, _paths.ApiSocket])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            WorkingDirectory = "/",
        };
        start.Environment.Remove("NOTIFY_SOCKET");
        start.Environment["DOTNET_EnableDiagnostics"] = "0";

        // glibc would keep free memory in a pool for each thread, and .NET would keep 32 buffers of each size for each processor.
        start.Environment["MALLOC_ARENA_MAX"] = "1";
        start.Environment["DOTNET_SYSTEM_BUFFERS_SHAREDARRAYPOOL_MAXPARTITIONCOUNT"] = "1";
        start.Environment["DOTNET_SYSTEM_BUFFERS_SHAREDARRAYPOOL_MAXARRAYSPERPARTITION"] = "2";
        if (Environment.IsPrivilegedProcess && _paths.AreUsual && _accounts.GroupsOf(User).Count > 0)
        {
            HostProgram.Require("chown", User, folder);
            start.UserName = User;
        }

        try
        {
            _process = ProcessRunner.StartWithoutLimit(start, isPartOfDaemon: true);
            _ready = _process.StandardOutput.ReadLineAsync();
        }
        catch (Win32Exception error)
        {
            throw new HostException($"cannot run {program}: {error.Message}");
        }
    }

    private void EndIfIdle()
    {
        lock (_gate)
        {
            if (_requests == 0) End();
        }
    }

    private void End()
    {
        _process?.Kill();
        _process?.Dispose();
        _process = null;
    }
}
