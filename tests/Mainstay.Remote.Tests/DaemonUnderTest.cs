using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Threading.Channels;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote.Tests;

/// <summary>A real <c>mainstay-remote</c> on an address of the loopback, with a folder and an agent of its own.</summary>
internal sealed class DaemonUnderTest : IDisposable
{
    public const int Port = 13121;

    // The agent's start blocks for as long as a pipe named "gate" exists and nobody writes to it.
    private const string Agent = """
        #!/bin/sh
        cd "$OCF_ROOT"
        case $1 in
        start) echo began >began; [ ! -p gate ] || read word <gate; : >running ;;
        stop) rm -f running ;;
        monitor) [ -e running ] || exit 7 ;;
        esac
        """;

    private static int s_count;

    private readonly Channel<string> _log = Channel.CreateUnbounded<string>();
    private Process? _process;

    public DaemonUnderTest(int keySize = 256)
    {
        File.WriteAllBytes(PathOf("authkey"), RandomNumberGenerator.GetBytes(keySize));
        var agent = Path.Combine(Directory.CreateDirectory(PathOf("resource.d/test")).FullName, "Thing");
        File.WriteAllText(agent, Agent);
        File.SetUnixFileMode(agent, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Variables["PCMK_authkey_location"] = PathOf("authkey");
        Variables["OCF_ROOT"] = Folder;
    }

    public static TimeSpan Patience { get; } = TimeSpan.FromSeconds(60);

    public string Folder { get; } = Directory.CreateTempSubdirectory("mainstay-remote-").FullName;

    public IPAddress Address { get; } = IPAddress.Parse($"127.{10 + (Environment.ProcessId % 80)}.37.{Interlocked.Increment(ref s_count)}");

    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>A command that starts the daemon.</summary>
    public string[] Launcher { get; init; } = [];

    public RemoteSettings Settings => RemoteSettings.Read(Variables.GetValueOrDefault);

    public string PathOf(string name) => Path.Combine(Folder, name);

    public async Task StartAsync(params string[] options)
    {
        var program = Path.Combine(Environment.GetEnvironmentVariable("MAINSTAY_PROGRAMS") ?? AppContext.BaseDirectory, "mainstay-remote");
        string[] words = [.. Launcher, program, "--run-dir", PathOf("run"), "--address", $"{Address}", "--port", $"{Port}", .. options];
        var info = new ProcessStartInfo(words[0], words[1..]) { RedirectStandardError = true, UseShellExecute = false };
        foreach (var (name, value) in Variables) info.Environment[name] = value;
        _process?.Dispose();
        _process = Process.Start(info)!;
        _process.ErrorDataReceived += (_, line) => _log.Writer.TryWrite(line.Data ?? "");
        _process.BeginErrorReadLine();
        await UntilLoggedAsync(" listens on ");
    }

    public async Task<string> UntilLoggedAsync(string text)
    {
        using var limit = new CancellationTokenSource(Patience);
        while (true)
        {
            var line = await _log.Reader.ReadAsync(limit.Token);
            TestContext.Current.TestOutputHelper?.WriteLine(line);
            if (line.Contains(text, StringComparison.Ordinal)) return line;
        }
    }

    public async Task<Socket> DialAsync()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(Address, Port);
        return socket;
    }

    public async Task<TestMember> ConnectAsync(RemoteSettings? settings = null)
    {
        using var limit = new CancellationTokenSource(Patience);
        var member = new TestMember(await RemoteChannel.OpenAsync(await DialAsync(), settings ?? Settings, isServer: false, limit.Token));
        await member.AskAsync(ExecutorMessages.Hello("test"));
        return member;
    }

    public static void Run(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }

    public void Terminate() => Run("sh", "-c", $"kill -TERM {_process!.Id}");

    public void TerminateChildOfLauncher() => Run("sh", "-c", $"kill -TERM $(cat /proc/{_process!.Id}/task/{_process.Id}/children)");

    public async Task KillAsync()
    {
        _process!.Kill();
        await EndAsync();
    }

    /// <summary>Waits for the end of the process, and not of its output, which its agents may keep open.</summary>
    public async Task<int> EndAsync()
    {
        Assert.True(await Task.Run(() => _process!.WaitForExit(Patience)), "the daemon has not ended");
        return _process!.ExitCode;
    }

    public void Dispose()
    {
        if (_process is { HasExited: false }) _process.Kill(entireProcessTree: true);
        _process?.WaitForExit(Patience);
        _process?.Dispose();
        Directory.Delete(Folder, recursive: true);
    }
}
