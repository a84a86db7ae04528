using System.Diagnostics;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>A run of <c>mainstay api serve</c>, which does what an order says (see <see cref="WorkOrder"/>).</summary>
internal sealed class Worker : IDisposable
{
    // Each may plan a whole cluster, on a node that has services to run.
    private static readonly SemaphoreSlim s_turns = new(4);
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(5);
    private readonly Process _process;

    /// <summary>Starts one.</summary>
    public Worker(HostPaths paths, WorkOrder order)
    {
        var start = HostProgram.Prepare("mainstay", ["api", "serve"], paths);
        start.RedirectStandardError = false;
        _process = Process.Start(start)!;
        Send(ContractJson.Write(order));
    }

    /// <summary>The result of an order that has one, as JSON.</summary>
    public static async Task<string> AskAsync(HostPaths paths, WorkOrder order, CancellationToken cancellation)
    {
        await s_turns.WaitAsync(cancellation);
        try
        {
            using var worker = new Worker(paths, order);
            return (await worker.ReadAsync(cancellation).WaitAsync(s_limit, cancellation) ?? throw Ended()).Json;
        }
        catch (TimeoutException)
        {
            throw new ApiException(ApiCodes.Unreachable, Message.Of(
                "api-worker-timeout", $"no answer in {s_limit.TotalMinutes:minutes} minutes: 'mainstay doctor' may tell why"));
        }
        finally
        {
            s_turns.Release();
        }
    }

    /// <summary>Whether access control lists limit a user now. Where the node cannot tell, they do.</summary>
    public static bool IsUnderAcls(LocalHost host, string user)
    {
        if (!host.HasCib) return false;
        var order =
            new WorkOrder(WorkOrder.IsUnderAcls, new Dictionary<string, string>(StringComparer.Ordinal), user, []);
        try
        {
            return AskAsync(host.Paths, order, CancellationToken.None).GetAwaiter().GetResult() != "false";
        }
        catch (Exception error) when (error is ApiException or HostException)
        {
            return true;
        }
    }

    /// <summary>The failure of one that has ended without its last word.</summary>
    public static ApiException Ended() => new(ApiCodes.Internal, Message.Of(
        "api-worker-ended", "the command has ended without an answer: the node agent's log may say why"));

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
