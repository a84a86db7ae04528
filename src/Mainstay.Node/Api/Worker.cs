using System.Diagnostics;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>A run of <c>mainstay api serve</c>, which does what an order says (see <see cref="WorkOrder"/>).</summary>
internal sealed class Worker : IDisposable
{
    private readonly Process _process;

    /// <summary>Starts a prepared program as one.</summary>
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

    /// <summary>The failure of one that has ended without its last word.</summary>
    public static ApiException Ended() => new(ApiCodes.Internal, Message.Of(
        "api-worker-ended", "the command has ended without an answer: the node agent's log may say why"));

    /// <summary>The error for a caller whose worker could not be followed. It keeps the cause.</summary>
    public static ApiException FailureOf(Exception error) => error switch
    {
        ApiException refusal => refusal,
        HostException failure => new(ApiCodes.Internal, failure.Detail),
        _ => new(ApiCodes.Internal, Message.Of(
            "api-worker-lost", $"the node agent could not follow the command ({error.Message:cause}): check the state of the cluster")),
    };

    /// <summary>Its next line; null at its end.</summary>
    /// <exception cref="ApiException">It has refused.</exception>
    public async Task<(string Word, string Json)?> ReadAsync(CancellationToken cancellation)
    {
        if ((await _process.StandardOutput.ReadLineAsync(cancellation))?.Split(' ', 2) is not [var word, var json]) return null;
        return word == "problem" ? throw new ApiException(ContractJson.Read<ApiProblem>(json)) : (word, json);
    }

    /// <summary>Gives it a line.</summary>
    public void Send(string line)
    {
        try
        {
            _process.StandardInput.WriteLine(line);
        }
        catch (IOException)
        {
            // It has ended, which its reader notices.
        }
    }

    /// <summary>Ends it.</summary>
    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
    }
}
