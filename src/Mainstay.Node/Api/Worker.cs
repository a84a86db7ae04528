using System.Diagnostics;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>A <c>mainstay api serve</c> process that executes a <see cref="WorkOrder"/>.</summary>
internal sealed class Worker : IDisposable
{
    private readonly Process _process;

    /// <summary>Starts a worker process and sends it the order.</summary>
    public Worker(ProcessStartInfo start, WorkOrder order)
    {
        start.RedirectStandardError = false;
        _process = ProcessRunner.StartWithoutLimit(start);
        Send(ContractJson.Write(order));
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
        if ((await _process.StandardOutput.ReadLineAsync(cancellation))?.Split(' ', 2) is not [var word, var json]) return null;
        return word == "problem" ? throw new ApiException(ContractJson.Read<ApiProblem>(json)) : (word, json);
    }

    /// <summary>Writes a line to the worker's standard input.</summary>
    public void Send(string line)
    {
        try
        {
            _process.StandardInput.WriteLine(line);
        }
        catch (IOException)
        {
            // The worker has exited. The code that reads its output detects this.
        }
    }

    /// <summary>Kills the worker process.</summary>
    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
    }
}
