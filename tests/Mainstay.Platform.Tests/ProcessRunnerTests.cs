using System.ComponentModel;
using System.Diagnostics;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Platform.Tests;

public sealed class ProcessRunnerTests : IDisposable
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(2);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly FakeTimeProvider _clock = new();

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("cat", 300_000)]
    [InlineData("true", 0)]
    public void A_large_input_blocks_nothing_whether_it_is_read_or_not(string program, int length)
    {
        var runner = new ProcessRunner(Shell($"{program}; echo bad >&2; exit 3"), s_limit) { Input = new string('x', 300_000) };

        Assert.Equal(new ProgramExit(3, new string('x', length), "bad\n"), runner.Run(CancellationToken.None));
    }

    [Theory]
    [InlineData(typeof(TimeoutException))]
    [InlineData(typeof(OperationCanceledException))]
    public async Task The_limit_and_a_cancellation_kill_the_descendants_too(Type expected)
    {
        var pipe = MakePipe();
        using var cancellation = new CancellationTokenSource();
        var run = new ProcessRunner(Shell("sleep 600 >pipe & wait"), s_limit) { Clock = _clock }.RunAsync(cancellation.Token);
        using var descendant = File.OpenText(pipe);

        if (expected == typeof(TimeoutException)) _clock.Advance(s_limit);
        else await cancellation.CancelAsync();

        Assert.IsType(expected, await Record.ExceptionAsync(() => run), exactMatch: false);
        Assert.Empty(await descendant.ReadToEndAsync(CancellationToken.None).WaitAsync(s_limit, TimeProvider.System, CancellationToken.None));
    }

    [Fact]
    public async Task A_program_without_a_limit_may_take_days()
    {
        MakePipe();
        var run = new ProcessRunner(Shell("cat pipe"), ProcessRunner.NoLimit) { Clock = _clock }.RunAsync(CancellationToken.None);

        _clock.Advance(TimeSpan.FromDays(30));
        await new ProcessRunner(Shell("echo done >pipe"), s_limit).RunAsync(CancellationToken.None);

        Assert.Equal(new ProgramExit(0, "done\n", ""), await run);
    }

    [Fact]
    public void A_missing_program_is_an_error_and_not_an_exit_code()
    {
        var start = new ProcessStartInfo(Path.Combine(_folder.FullName, "missing"));

        Assert.Throws<Win32Exception>(() => new ProcessRunner(start, s_limit).Run(CancellationToken.None));
    }

    private string MakePipe()
    {
        new ProcessRunner(Shell("mkfifo pipe"), s_limit).Run(CancellationToken.None);
        return Path.Combine(_folder.FullName, "pipe");
    }

    private ProcessStartInfo Shell(string script) => new("/bin/sh", ["-c", script])
    {
        WorkingDirectory = _folder.FullName,
        UseShellExecute = false,
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };
}
