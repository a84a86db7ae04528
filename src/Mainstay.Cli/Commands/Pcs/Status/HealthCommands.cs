using System.Text.Json.Nodes;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>health ...</c> (docs/operations/health.md).</summary>
internal static class HealthCommands
{
    /// <summary><c>health</c>.</summary>
    public static int Check(PcsSession session, IReadOnlyList<string> args) => Print(session, () => Judge(session));

    /// <summary><c>health facts [SERVICE]</c>.</summary>
    public static int Facts(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1) throw new UsageFailure();
        var wantsJson = session.WantsJson;
        var report = Judge(session);
        if (report.Runs?.Facts is [{ Kind: FactKind.View } unseen])
        {
            throw new CommandFailure(new Report(ReportSeverity.Error, unseen.Summary));
        }

        var services = args is [var name] ? [FindService(report, name)] : report.Services;
        if (wantsJson)
        {
            var documents = services.Select(service => JsonNode.Parse(ContractJson.Write(service)));
            return session.Print([Json.Print(Json.Array(documents))]);
        }

        if (services.Count == 0) return session.Print(["The cluster has no services."]);
        return session.Print(services.SelectMany(service => VerdictText.Facts(service).Prepend("")).Skip(1));
    }

    /// <summary><c>health check-devices</c>.</summary>
    public static int CheckDevices(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        session.RequireLive();
        return Print(session, () => ClusterHealth.Check(session.Context, DeviceCheckScope.All));
    }

    /// <summary><c>health refresh</c>.</summary>
    public static int Refresh(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        ClusterHealth.Refresh(session.Context);
        return 0;
    }

    /// <summary><c>health inspect [none|due|all [AGENT...]]</c>.</summary>
    public static int Inspect(PcsSession session, IReadOnlyList<string> args)
    {
        var devices = args switch
        {
            [] or ["none", ..] => DeviceCheckScope.None,
            ["due", ..] => DeviceCheckScope.Due,
            ["all", ..] => DeviceCheckScope.All,
            _ => throw new UsageFailure(),
        };
        var agents = args.Skip(1)
            .Select(name => AgentId.TryParse(name, out var agent) ? agent : throw new UsageFailure())
            .ToList();
        session.RequireLive();
        var spared = session.Options["spare"]?.Split(',') ?? [];
        return session.Print([HealthJson.Write(HostInspector.Inspect(session.Context, devices, agents, spared))]);
    }

    /// <summary><c>health probe</c>.</summary>
    public static int Probe(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        var request = HealthJson.TryRead<ReadinessRequest>(session.Context.In.ReadToEnd()) ?? throw CommandFailure.Of(
            "probe-request-invalid", "the input is no request of another node: run 'mainstay health' instead");
        var answer = new HostProbe(session.Context, request).RunAsync().GetAwaiter().GetResult();
        return session.Print([HealthJson.Write(answer)]);
    }

    private static HealthReport Judge(PcsSession session) =>
        session.IsLive ? ClusterHealth.Check(session.Context) : ClusterHealth.OfFile(session.Context, session.Options.CibFile);

    private static ServiceVerdict FindService(HealthReport report, string name) =>
        report.Services.FirstOrDefault(service => service.Name == name || service.Includes(name))
        ?? throw CommandFailure.Of(
            "service-not-found", $"there is no service '{name:id}': 'mainstay health' lists them", ReportCategory.NotFound);

    private static HealthLayout LayoutOf(PcsSession session)
    {
        if (session.Options.Has("full")) return HealthLayout.Full;
        return session.ShowsTables || session.Options.Has("brief") ? HealthLayout.Brief : HealthLayout.Plain;
    }

    private static int Print(PcsSession session, Func<HealthReport> check)
    {
        var wantsJson = session.WantsJson;
        HealthReport report;
        try
        {
            report = check();
        }
        catch (CommandFailure failure)
        {
            // A monitoring system reads only standard output, and would take the exit code 1 for a warning.
            report = HealthRules.OfFailedCheck(failure.Reason);
        }

        session.Print(wantsJson ? [Json.Print(StatusJson.Health(report)!)] : HealthText.Lines(report, LayoutOf(session)));
        return HealthText.ExitCode(report.Verdict);
    }
}
