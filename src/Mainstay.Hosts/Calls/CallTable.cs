using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>One kind of request.</summary>
/// <param name="Name">What follows <c>/remote/</c>. Those beginning with <c>mainstay_</c> are unknown to pcsd.</param>
/// <param name="Needs">The rights that it takes.</param>
/// <param name="Serve">Carries it out; a string is answered as it is, all else as JSON.</param>
internal sealed record CallKind(string Name, HostRights Needs, Func<HostCall, JsonNode> Serve);

/// <summary>Everything that can be asked of this host: by the node agent for others, and by the tool directly.</summary>
public sealed class CallTable
{
    private readonly Dictionary<string, CallKind> _kinds;
    private readonly HostClaim _claim;

    /// <summary>The calls of a host.</summary>
    public CallTable(LocalHost host, AgentSettings settings, TimeProvider clock)
    {
        _claim = new HostClaim(host.Paths, clock);
        CallKind[] all =
        [
            .. new InspectionCalls(host, settings, clock).All(), .. new ServiceCalls(host).All(), .. new FileCalls(host).All(),
            .. new SharedFileCalls(host.Paths).All(), .. new DeviceCalls(host).All(), .. new AdministrationCalls(host).All(),
            new("mainstay_set_metrics", HostRights.Full, call =>
            {
                new IssuedTokens(host.Paths, clock).SetForMetrics(call["token"]);
                using var certificate = new HostCertificate(host.Paths).Load();
                return certificate.ExportCertificatePem() + "\n";
            }),
            new(AccessBook.Call, HostRights.Full, call => new AccessBook(host.Paths, clock).Exchange(call.Data)),
            new(AuditLog.Call, HostRights.Full, _ => ContractJson.Write(new AuditLog(host.Paths, clock).Own())),
            new("mainstay_claim", HostRights.Full, Doing(call => _claim.Take(call.Origin ?? "", call.Required("purpose")))),
            new("mainstay_release", HostRights.Full, Doing(call => _claim.Release(call.Origin ?? ""))),
        ];
        _kinds = all.ToDictionary(kind => kind.Name, StringComparer.Ordinal);
    }

    /// <summary>Whether a call changes the host.</summary>
    public bool IsChange(string name) =>
        _kinds.GetValueOrDefault(name)?.Needs > HostRights.Read && !name.Contains("get_", StringComparison.Ordinal)
        && name != AccessBook.Call;

    /// <summary>Carries a call out; the body of the answer.</summary>
    /// <exception cref="HostException">It is unknown, not permitted, or has failed.</exception>
    public string Serve(HostCall call)
    {
        var kind = _kinds.GetValueOrDefault(call.Name) ?? throw new HostException("Unknown Request", HostLayer.Version);
        call.Demand(kind.Needs);

        // Whatever else is under way, a node can be stopped.
        if (IsChange(call.Name) && call.Name != "cluster_stop") _claim.Check(call.Origin);
        try
        {
            var answer = kind.Serve(call);
            return answer.TextAt() ?? answer.ToJsonString();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new HostException(error.Message);
        }
    }

    /// <summary>An action with a fixed answer.</summary>
    internal static Func<HostCall, JsonNode> Doing(Action<HostCall> action, string answer = "") => call =>
    {
        action(call);
        return answer;
    };

    /// <summary>An answer in which failure is a code.</summary>
    internal static JsonObject Outcome(string failed, Func<string> action)
    {
        try
        {
            return new JsonObject { ["code"] = action(), ["message"] = "" };
        }
        catch (HostException error) when (error.Layer == HostLayer.Request)
        {
            return new JsonObject { ["code"] = failed, ["message"] = error.Message };
        }
    }
}
