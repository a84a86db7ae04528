using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary><c>mainstay api</c>: tokens and roles on a node, and the API's client from anywhere.</summary>
internal sealed class ApiTool(Toolbox toolbox) : ITool
{
    private const string Usage = """
        Usage: mainstay api token create NAME viewer|operator|admin [scopes=SCOPE,...] [days=N] [user=USER]
               mainstay api token list | delete NAME
               mainstay api role set user:NAME|group:NAME|openid:GROUP viewer|operator|admin
               mainstay api role list | delete user:NAME|group:NAME|openid:GROUP
               mainstay api openid forget NAME   frees a user's name for another account at the provider
               mainstay api run COMMAND...       any command, also of crm or cibadmin, as a task there; files are that node's
               mainstay api preview COMMAND...   what it would do
               mainstay api get PATH             a resource as JSON: /state, /nodes/node1/what-if ...
               mainstay api openapi              the description of the API

        Tokens and roles are changed as root on a node, and hold on all. 'run', 'preview' and 'get' take the node from MAINSTAY_API
        (https://node1:2224), the token from MAINSTAY_TOKEN, and the certificate from MAINSTAY_FINGERPRINT ('mainstay host fingerprint').
        While MAINSTAY_API is set, the commands of 'mainstay' and 'pcs' go there without 'api run' too.

        """;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (args is ["serve"]) return ApiWorker.Run(context, toolbox);
        return ReportText.Guard(context, () => args.ToArray() switch
        {
            ["roll-back-trials"] => RollBackTrials(context),
            ["openapi"] => Print(context, [OpenApiText.Make(ProductVersion.Text)]),
            ["token" or "role" or "openid", ..] and var words =>
                Administer(context, words) ?? Explain(context, isAsked: false),
            ["get", ['/', ..] path] =>
                Ask(context, async api => Print(context, [Json.Print(JsonNode.Parse(await api.SendAsync(HttpMethod.Get, path))!)])),
            ["run", _, ..] and var words =>
                Ask(context, api => new TaskPrinter(context).RunAsync(api, RemoteTools.Change(words[1..]))),
            ["preview", _, ..] and var words => Ask(context, async api =>
            {
                var preview = await api.PreviewAsync(RemoteTools.Change(words[1..]));
                ReportText.Print(context, preview.Reports);
                context.Out.Write(preview.IsPredicted ? ReportText.Of(preview) : "The effect of this command cannot be predicted.\n");
                return 0;
            }),
            var other => Explain(context, other is ["--help" or "-h" or "help"]),
        });
    }

    // The manager runs this, as the node agent runs 'serve'.
    private int RollBackTrials(ToolContext context)
    {
        var session = new ApiSession(context, new ChangeCommands(toolbox), user: null, ApiScopes.All);
        var reports = OverdueTrials.RollBack(session);
        ReportText.Print(context, reports);
        return reports.Exists(report => report.Severity == "error") ? 1 : 0;
    }

    private static int Explain(ToolContext context, bool isAsked)
    {
        (isAsked ? context.Out : context.Error).Write(Usage);
        return isAsked ? 0 : NativeExit.Usage;
    }

    private static int Print(ToolContext context, IEnumerable<string> lines)
    {
        context.Out.Write(string.Concat(lines.Select(line => line + "\n")));
        return 0;
    }

    private static int Ask(ToolContext context, Func<ApiClient, Task<int>> request)
    {
        using var remote = new RemoteCluster(context);
        return request(remote.Api).GetAwaiter().GetResult();
    }

    private static int? Administer(ToolContext context, string[] words)
    {
        if (RemoteCluster.IsChosen(context)) throw RemoteTools.NotRemote("api " + words[0]);
        var paths = HostPaths.Of(context.Environment);
        var credentials = new Credentials(paths, context.Clock);
        if (paths.AreUsual && !Environment.IsPrivilegedProcess)
        {
            throw CommandFailure.Of("api-administration-needs-root", "only root may manage tokens and roles: use sudo");
        }

        switch (words)
        {
            case ["token", "list"]:
                return Print(context, credentials.Tokens.Select(token =>
                    $"{token.Name}: {token.Role} ({string.Join(", ", token.Scopes)}) as {token.User}"
                    + (token.Expires is { } end ? $" until {LocalTime.Text(end / 1000)}" : "")));
            case ["role", "list"]: return Print(context, credentials.Roles.Select(role => $"{role.Holder}: {role.Role}"));
            case ["token", "create", var name, var role, .. var settings]:
                Print(context, [Create(credentials, name, role, PcsArguments.Pairs(settings)).Secret!]);
                break;
            case ["token", "delete", var name]: credentials.RemoveToken(name); break;
            case ["role", "set", var holder, var role]: credentials.SetRole(holder, role); break;
            case ["role", "delete", var holder]: credentials.SetRole(holder, role: null); break;
            case ["openid", "forget", var name]: new OpenIdSettings(paths, context.Clock).Unbind(name); break;
            default: return null;
        }

        ReportText.Print(context, credentials.Book.Share());
        new AuditLog(paths, context.Clock)
            .Add(Environment.UserName, "local", "mainstay api " + string.Join(' ', words), TaskStates.Succeeded);
        return 0;
    }

    private static TokenView Create(Credentials credentials, string name, string role, IReadOnlyDictionary<string, string> settings)
    {
        if (settings.Keys.FirstOrDefault(key => key is not ("scopes" or "days" or "user")) is { } other)
        {
            throw CommandFailure.Of(
                "token-setting-unknown", $"a token has no setting '{other:option}': it has scopes, days and user");
        }

        int? days = settings.GetValueOrDefault("days") is not { } text ? null : int.TryParse(text, out var number) ? number : 0;
        var request = new TokenRequest(name, role, settings.GetValueOrDefault("scopes")?.Split(','), days);
        var user = settings.TryGetValue("user", out var typed) ? HostUsers.Spelling("user", typed) : HostPermissions.Superuser;
        return credentials.AddToken(request, user, ApiScopes.All);
    }
}
