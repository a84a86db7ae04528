using Mainstay.Agents;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Mainstay.Manager.Secrets;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Manager.Api;

/// <summary>CIB secrets over the API; for privileged callers only, whatever the access control lists say.</summary>
internal sealed class SecretRoutes(ManagerDaemon daemon)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    public async Task GetAsync(HttpContext context, string resource, string parameter)
    {
        Check(context);
        Secret? secret;
        try
        {
            secret = daemon.SecretFiles.Find(resource, parameter);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new RequestRefusedException(500, AnswerCodes.InputOutput, Message.Of(
                "manager-secret-unreadable", $"The secret cannot be read: {exception.Message:reason}"));
        }

        if (secret is null)
        {
            throw new RequestRefusedException(404, AnswerCodes.NoSuch, Message.Of(
                "manager-secret-missing",
                $"This node has no secret '{parameter:parameter}' of resource '{resource:resource}'."));
        }

        var answer = new SecretValue(secret.Value, secret.IsIntact);
        await ApiRoutes.WriteAsync(context, answer, ApiJson.Default.SecretValue).ConfigureAwait(false);
    }

    public async Task SetAsync(HttpContext context)
    {
        Check(context);
        var update = await ApiRoutes.ReadAsync(context, ApiJson.Default.SecretUpdate).ConfigureAwait(false);
        if (!SecretFiles.IsName(update.Resource) || !SecretFiles.IsName(update.Parameter))
        {
            throw new RequestRefusedException(400, AnswerCodes.Usage, Message.Of(
                "manager-secret-name-invalid",
                $"'{update.Resource:resource}' and '{update.Parameter:parameter}' are not valid names of a resource and a parameter."));
        }

        if (update.Value is { Length: > SecretExchange.ValueSizeMax })
        {
            throw new RequestRefusedException(400, AnswerCodes.Usage, Message.Of(
                "manager-secret-too-long",
                $"The value is too long: at most {SecretExchange.ValueSizeMax:limit} characters can be kept."));
        }

        var name = new SecretName(update.Resource, update.Parameter);
        await SpreadAsync(context, token => daemon.Secrets.ChangeAsync(name, update.Value, token)).ConfigureAwait(false);
    }

    public Task SyncAsync(HttpContext context)
    {
        Check(context);
        return SpreadAsync(context, daemon.Secrets.SpreadAsync);
    }

    private static void Check(HttpContext context)
    {
        if (ApiRoutes.Caller(context).User is null) return;
        throw new RequestRefusedException(403, AnswerCodes.Permission, Message.Of(
            "manager-secrets-denied", "Permission denied: only root and hacluster may use CIB secrets."));
    }

    private string NameOf(uint node) => daemon.NodeNames.GetValueOrDefault(node, $"node {node}");

    private async Task SpreadAsync(HttpContext context, Func<CancellationToken, Task<SecretSpread>> spread)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        deadline.CancelAfter(Limit);
        SecretSpread result;
        try
        {
            result = await spread(deadline.Token).ConfigureAwait(false);
        }
        catch (IOException exception)
        {
            throw new RequestRefusedException(503, AnswerCodes.Disconnected, Message.Of(
                "manager-secrets-unchanged", $"The secrets cannot be changed: {exception.Message:reason}."));
        }

        List<string> problems =
            [.. result.Nodes.Where(node => node.Value is not null).Select(node => $"{NameOf(node.Key)}: {node.Value}")];
        if (problems.Count > 0)
        {
            var message = Message.Of(
                "manager-secret-not-stored", $"Not every node could store the secret: {string.Join("; ", problems):reason}");
            throw new RequestRefusedException(500, AnswerCodes.InputOutput, message);
        }

        var answer = new SecretResult([.. result.Nodes.Keys.Select(NameOf)]);
        await ApiRoutes.WriteAsync(context, answer, ApiJson.Default.SecretResult).ConfigureAwait(false);
    }
}
