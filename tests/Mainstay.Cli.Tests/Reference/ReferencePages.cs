using System.Globalization;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cli.Text.Metrics;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Tests.Reference;

/// <summary>The placeholders that each template of a reference page can use.</summary>
internal static class ReferencePages
{
    /// <summary>The placeholders of a page.</summary>
    public static PageTemplate Of(string page) => page switch
    {
        "properties" => new PageTemplate().Declarations("property", Rows(ClusterOptions.All)),
        "meta-attributes" => MetaAttributes(),
        "corosync-conf" => RingKeys.Template(),
        "api-routes" => ApiRoutes(),
        "metrics" => Metrics(),
        "files" => Files(),
        "limits" => Limits(),
        _ => throw new ArgumentOutOfRangeException(nameof(page)),
    };

    private static PageTemplate MetaAttributes()
    {
        var typed = ResourceOptionTable.Meta.Concat(ResourceOptionTable.Collective).ToList();
        var untyped = ResourceOptionTable.MetaNames(isCollective: true).Except(typed.Select(option => option.Name));
        var untypedOfOperations = ResourceOptionTable.OperationNames
            .Except(ResourceOptionTable.Operation.Select(option => option.Name));
        return new PageTemplate()
            .Declarations("meta", Rows(typed))
            .Declarations("meta-name", Names(untyped))
            .Declarations("operation", Rows(ResourceOptionTable.Operation))
            .Declarations("operation-name", Names(untypedOfOperations))
            .Declarations("fencing", Rows(ResourceOptionTable.Fencing(all: true)));
    }

    private static PageTemplate ApiRoutes()
    {
        // The table of calls touches no file until it answers one.
        var paths = new HostPaths("/nonexistent/corosync.conf", "/nonexistent/state", "/nonexistent/run");
        var calls = new CallTable(new LocalHost(paths), new AgentSettings(paths, _ => null), TimeProvider.System);
        return new PageTemplate()
            .Declarations("routes", ApiOperation.All.GroupBy(SectionOf, (name, all) => (name, RouteTable(all))))
            .Declarations("call", calls.Routes.Select(route => (route.Name, CallCells(route))))
            .Value("api", name => name == "root" ? ApiOperation.Root : null);
    }

    private static string SectionOf(ApiOperation operation) => operation switch
    {
        { Kind: not null } => "objects",
        { Scope: ApiScopes.Access } => "access",
        _ => operation.Path.Split('/')[1] switch
        {
            "openapi.json" or "session" or "clusters" => "access",
            "commands" or "previews" or "tasks" or "routines" or "host-checks" or "backups" => "changes",
            "history" or "revisions" or "incidents" or "logs" or "reports" => "history",
            _ => "state",
        },
    };

    private static string RouteTable(IEnumerable<ApiOperation> operations)
    {
        var rows =
            from operation in operations
            let scope = operation.Scope is null ? "none" : $"`{operation.Scope}`"
            select $"| `{operation.Method} {operation.Path}` | `{operation.Name}` | {scope} | {List(operation.Query)} "
                + $"| {operation.Summary}. |";
        return "| route | operation | scope | query | purpose |\n|---|---|---|---|---|\n" + string.Join('\n', rows);
    }

    private static string CallCells(NodeRoute route)
    {
        var withoutScope = route.Permission.Audience == RouteAudience.Anybody ? "no sign-in" : "any";
        var scope = route.Permission.Scope is { } name ? $"`{name}`" : withoutScope;
        return $"`{route.Name}` | {scope} | {route.Permission.Rights.ToString().ToLowerInvariant()}";
    }

    private static PageTemplate Metrics()
    {
        var metrics = typeof(MetricCatalog).GetProperties()
            .Select(property => (Metric)property.GetValue(null)!)
            .OrderBy(metric => metric.Name, StringComparer.Ordinal);
        return new PageTemplate().Declarations("metrics", metrics.GroupBy(SectionOf, (name, all) => (name, MetricTable(all))));
    }

    private static string SectionOf(Metric metric) => metric.Name.Split('_') switch
    {
        ["mainstay", "cluster" or "service" or "root", ..] => "verdicts",
        ["mainstay", "health" or "fencing" or "incidents", ..] => "health",
        ["mainstay", "ring" or "link", ..] or ["ha", "cluster", "corosync", ..] => "ring",
        ["mainstay", "operation" or "failed" or "maintenance" or "remote", ..] or ["ha", "cluster", "pacemaker", ..] => "resources",
        ["ha", "cluster", "sbd" or "drbd", ..] => "storage",
        _ => "daemons",
    };

    private static string MetricTable(IEnumerable<Metric> metrics)
    {
        var rows = metrics.Select(metric => $"| `{metric.SampleName}` | {metric.Type} | {List(metric.Labels)} | {metric.Help} |");
        return "| metric | type | labels | meaning |\n|---|---|---|---|\n" + string.Join('\n', rows);
    }

    private static PageTemplate Files()
    {
        var paths = HostPaths.Of(_ => null);
        var source = ProductSource.ReadAll();
        var agentFiles = ProductSource.Find(source, "OfAgent\\(\"([^\"]+)\"\\)");
        var variables = ProductSource.Find(source, "\"((?:MAINSTAY|PCSD)_[A-Z_]+)\"");
        return new PageTemplate()
            .Value("path", name => typeof(HostPaths).GetProperty(name)?.GetValue(paths) as string)
            .Value("text", ProductSource.Text)
            .Value("number", name => Count(ProductSource.Number(name)))
            .Value("mode", name => typeof(HostFile).GetField(name)?.GetValue(null) is UnixFileMode mode
                ? "0" + Convert.ToString((int)mode, toBase: 8)
                : null)
            .Value("literal", text => source.Contains($"\"{text}\"", StringComparison.Ordinal) ? text : null)
            .Declarations("agent-file", Names(agentFiles))
            .Declarations("variable", Names(variables));
    }

    private static PageTemplate Limits() => new PageTemplate()
        .Value("number", name => Count(ProductSource.Number(name)))
        .Value("bytes", name => Size(ProductSource.Number(name)));

    private static string? Count(long? number) => number?.ToString("N0", CultureInfo.InvariantCulture);

    private static string? Size(long? bytes) => bytes switch
    {
        null => null,
        _ when bytes % (1 << 30) == 0 => $"{bytes >> 30} GiB",
        _ when bytes % (1 << 20) == 0 => $"{bytes >> 20} MiB",
        _ when bytes % (1 << 10) == 0 => $"{bytes >> 10} KiB",
        _ => $"{Count(bytes)} bytes",
    };

    private static IEnumerable<(string Name, string Text)> Names(IEnumerable<string> names) =>
        names.Select(name => (name, $"`{name}`"));

    private static IEnumerable<(string Name, string Text)> Rows(IEnumerable<ClusterOption> options) =>
        from option in options
        let older = option.LegacyName is null ? "" : $", or `{option.LegacyName}`"
        let usual = option.Default is null ? "" : $"`{option.Default}`"
        select (option.Name, $"`{option.Name}`{older} | {TypeOf(option)} | {usual}");

    private static string TypeOf(ClusterOption option) => option switch
    {
        { Choices: { } choices } => List(choices),
        { Type: ClusterOptionType.Integer, Minimum: { } minimum } => $"integer, at least {minimum}",
        _ => option.Type.ToString().ToLowerInvariant(),
    };

    private static string List(IEnumerable<string> words) => string.Join(", ", words.Select(word => $"`{word}`"));
}
