using System.Text.Json.Nodes;
using Mainstay.Hosts.Trust;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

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
            .. new InspectionCalls(host, settings, clock).All(), .. new ServiceCalls(host, clock).All(),
                .. new FileCalls(host, clock).All(),
            .. new SharedFileCalls(host.Paths).All(), .. new DeviceCalls(host).All(), .. new AdministrationCalls(host).All(),
            .. new WatchdogCalls(host).All(),
            .. SetupCalls.All(clock),
            .. NotificationCalls.All(host, clock),
            .. FileToolCalls.All(host),
            .. new BackupCalls(host, clock).All(),
            RelayedCommands.Kind(host),
            LogCall.Kind(host, clock),
            VitalsCall.Kind(host),
            NeedsCall.Kind(host.Paths),
            Changing(OwnCalls.SetMetricsToken, Full, token =>
            {
                new IssuedTokens(host.Paths, clock).SetForMetrics(token.Length > 0 ? token : null);
                using var certificate = new HostCertificate(host.Paths).Load();
                return certificate.ExportCertificatePem() + "\n";
            }),
            Coordinating(OwnCalls.Access, Full, offer => new AccessBook(host.Paths, clock).Exchange(offer))
                with { HeedsClaim = false },
            Reading(OwnCalls.Audit, Full, _ => new AuditLog(host.Paths, clock).Own()),
            Coordinating(OwnCalls.Claim.Name, Full,
                Doing(call => _claim.Take(call.Origin ?? "", OwnCalls.Claim.RequestOf(call)))),
            Coordinating(OwnCalls.Release.Name, Full, Doing(call => _claim.Release(call.Origin ?? ""))),
        ];
        _kinds = all.ToDictionary(kind => kind.Route.Name, StringComparer.Ordinal);
    }

    /// <summary>The routes of all calls.</summary>
    public IEnumerable<NodeRoute> Routes => _kinds.Values.Select(kind => kind.Route);

    /// <summary>The route of a call; null for an unknown one.</summary>
    public NodeRoute? RouteOf(string name) => _kinds.GetValueOrDefault(name)?.Route;

    /// <summary>A call in words for the audit log, without secrets.</summary>
    public string Describe(HostCall call)
    {
        try
        {
            var details = _kinds.GetValueOrDefault(call.Name)?.Details(call) ?? [];
            return string.Join(' ', details.OfType<string>().Prepend(call.Name));
        }
        catch (HostException)
        {
            // The call itself reports its bad parameters, to a caller who may make it.
            return call.Name;
        }
    }

    /// <summary>Carries a call out; the body of the answer.</summary>
    /// <exception cref="HostException">It is unknown, not permitted, or has failed.</exception>
    public string Serve(HostCall call) => Answer(call).Body;

    /// <summary>Carries a call out.</summary>
    /// <exception cref="HostException">It is unknown, not permitted, or has failed.</exception>
    public CallAnswer Answer(HostCall call)
    {
        var kind = _kinds.GetValueOrDefault(call.Name) ?? throw new HostException(Message.Of(
            "host-call-unknown", "Unknown Request"), HostLayer.Version);
        call.Demand(kind.Route.Permission);
        if (kind.HeedsClaim) _claim.Check(call.Origin);
        try
        {
            return CallAnswer.Of(kind.Serve(call));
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
    internal static JsonObject Outcome(HostCall call, string failed, Func<string> action)
    {
        try
        {
            return new JsonObject { ["code"] = action(), ["message"] = "" };
        }
        catch (HostException error) when (error.Layer == HostLayer.Request)
        {
            var outcome = new JsonObject { ["code"] = failed, ["message"] = error.Message };
            if (!call.IsPlain) HostReason.Add(outcome, error);
            return outcome;
        }
    }
}
