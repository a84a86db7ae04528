using System.Diagnostics;
using System.Globalization;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>A <c>mainstay api serve</c> process that executes a <see cref="WorkOrder"/>.</summary>
internal sealed class Worker : IDisposable
{
    private const string TimeZoneFile = "/etc/localtime";

    // A process keeps what it has learnt about its host, such as a failed look-up of its own name.
    private static readonly TimeSpan s_ageMax = TimeSpan.FromMinutes(15);

    private readonly long _startedAt = Stopwatch.GetTimestamp();
    private readonly DateTime _timeZoneSetAt = File.GetLastWriteTimeUtc(TimeZoneFile);
    private readonly Process _process;
    private readonly StreamWriter _input;
    private readonly StreamReader _output;

    /// <summary>Starts a worker process and sends it the order.</summary>
    public Worker(ProcessStartInfo start, WorkOrder order)
    {
        start.RedirectStandardError = false;
        _process = ProcessRunner.StartWithoutLimit(start);
        _input = _process.StandardInput;
        _output = _process.StandardOutput;
        Send(ContractJson.Write(order));
    }

    /// <summary>The time in which a worker that has stayed must confirm an order.</summary>
    public static TimeSpan AcceptanceLimit { get; } = TimeSpan.FromSeconds(2);

    /// <summary>Whether the worker has ended or is old, or its program or the host's time zone has changed since its start.</summary>
    public bool IsOutdated => new FileInfo($"/proc/{_process.Id}/exe").LinkTarget is not { } program
        || program.EndsWith(" (deleted)", StringComparison.Ordinal)
        || File.GetLastWriteTimeUtc(TimeZoneFile) != _timeZoneSetAt
        || Stopwatch.GetElapsedTime(_startedAt) > s_ageMax;

    /// <summary>The resident memory that no file backs, in bytes. It is 0 after the worker's end.</summary>
    public long PrivateBytes
    {
        get
        {
            try
            {
                var pages = File.ReadAllText($"/proc/{_process.Id}/statm").Split(' ');
                var resident = long.Parse(pages[1], CultureInfo.InvariantCulture);
                var shared = long.Parse(pages[2], CultureInfo.InvariantCulture);
                return (resident - shared) * Environment.SystemPageSize;
            }
            catch (IOException)
            {
                return 0;
            }
        }
    }

    /// <summary>How a worker is started on a host.</summary>
    public static ProcessStartInfo Prepare(HostPaths paths)
    {
        var start = HostProgram.Prepare("mainstay", ["api", "serve"], paths);

        // Several workers run at once. Their nursery begins small, and grows only if much of it survives.
        // A native binary reads the number as hexadecimal, and ignores it if it begins with 0x.
        start.Environment["DOTNET_GCgen0size"] = "400000";
        return start;
    }

    /// <summary>The error for a worker that exited without a result.</summary>
    public static ApiException Ended() => new(ApiCodes.Internal, Message.Of(
        "api-worker-ended", "the command has ended without an answer: the node agent's log may say why"));

    /// <summary>Converts a failure to read from a worker into an API error that keeps the cause.</summary>
    public static ApiException FailureOf(Exception error) => error switch
    {
        ApiException refusal => refusal,
        HostException failure => new(ApiCodes.Internal, failure.Detail),
        _ => new(ApiCodes.Internal, Message.Of(
            "api-worker-lost", $"the node agent could not follow the command ({error.Message:cause}): check the state of the cluster")),
    };

    /// <summary>Reads the worker's next line. Returns null when its output has ended.</summary>
    /// <exception cref="ApiException">The worker has reported an error.</exception>
    public async Task<(string Word, string Json)?> ReadAsync(CancellationToken cancellation)
    {
        if ((await _output.ReadLineAsync(cancellation))?.Split(' ', 2) is not [var word, var json]) return null;
        return word == "problem" ? throw new ApiException(ContractJson.Read<ApiProblem>(json)) : (word, json);
    }

    /// <summary>Gives a further order to a worker that has stayed. Returns false if it has ended or hangs.</summary>
    public async Task<bool> TryResumeAsync(WorkOrder order, TimeProvider clock)
    {
        using var limit = new CancellationTokenSource(AcceptanceLimit, clock);
        try
        {
            await _input.WriteLineAsync(ContractJson.Write(order).AsMemory(), limit.Token);
            return await ReadAsync(limit.Token) is { Word: WorkOrder.Accepted };
        }
        catch (Exception error) when (error is IOException or OperationCanceledException or ApiException)
        {
            return false;
        }
    }

    /// <summary>Writes a line to the worker's standard input.</summary>
    public void Send(string line)
    {
        try
        {
            _input.WriteLine(line);
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException)
        {
            // The worker has exited. The code that reads its output detects this.
        }
    }

    /// <summary>Kills the worker process.</summary>
    public void Dispose()
    {
        _process.Kill();

        // A process leaves the streams that were used to the garbage collector.
        _input.BaseStream.Dispose();
        _output.BaseStream.Dispose();
        _process.Dispose();
    }
}
