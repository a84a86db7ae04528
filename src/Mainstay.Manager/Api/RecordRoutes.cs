using Mainstay.Client;
using Mainstay.Manager.Core;
using Mainstay.Manager.Core.Records;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Manager.Api;

/// <summary>The durable records over the API. No access control list describes them, so they are closed to limited users.</summary>
internal sealed class RecordRoutes(ManagerDaemon daemon)
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(30);

    public async Task GetAsync(HttpContext context)
    {
        await RequireRightsAsync(context).ConfigureAwait(false);
        var record = daemon.Records.Read(context.Request.Query["name"].ToString());
        await ApiRoutes.WriteAsync(context, record, ApiJson.Default.DurableRecord).ConfigureAwait(false);
    }

    public async Task SetAsync(HttpContext context)
    {
        await RequireRightsAsync(context).ConfigureAwait(false);
        var update = await ApiRoutes.ReadAsync(context, ApiJson.Default.DurableRecordUpdate).ConfigureAwait(false);
        if (string.IsNullOrEmpty(update.Name))
        {
            throw new RequestRefusedException(400, AnswerCodes.Usage, Message.Of("record-unnamed", "A record must have a name."));
        }

        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        deadline.CancelAfter(s_limit);
        var outcome = update.Name.Length + (update.Value?.Length ?? 0) > RecordReplica.SizeMax
            ? RecordOutcome.TooLarge
            : await daemon.Records.WriteAsync(update).WaitAsync(deadline.Token).ConfigureAwait(false);
        if (outcome != RecordOutcome.Stored) throw Refusal(outcome, update.Name);
    }

    public async Task ForceAsync(HttpContext context)
    {
        await RequireRightsAsync(context).ConfigureAwait(false);
        daemon.Records.Force();
    }

    private static RequestRefusedException Refusal(RecordOutcome outcome, string name) => outcome switch
    {
        RecordOutcome.Overtaken => new(409, AnswerCodes.Old, Message.Of(
            "record-overtaken", $"The record {name:name} has changed meanwhile. Read it again and repeat.")),
        RecordOutcome.TooLarge => new(400, AnswerCodes.Usage, Message.Of(
            "records-too-large", $"All records together may have at most {RecordReplica.SizeMax:limit} characters.")),
        _ => new(503, AnswerCodes.NoQuorum, Message.Of(
            "record-not-confirmed", $"Too few nodes have confirmed the change of the record {name:name}. Read it before you repeat.")),
    };

    private async Task RequireRightsAsync(HttpContext context)
    {
        var caller = ApiRoutes.Caller(context);
        if (caller.User is null) return;
        var view = await CallerView.OfAsync(daemon.Loop, caller, static core => core.GetCibExcerpt(resource: null)).ConfigureAwait(false);
        if (!view.IsLimited) return;
        throw new RequestRefusedException(403, AnswerCodes.Permission, Message.Of(
            "records-denied", "Permission denied: access control is on, and only root and hacluster may use records."));
    }
}
