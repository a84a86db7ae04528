using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Mainstay.Reports;
using Mainstay.Scheduler;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Manager.Api;

/// <summary>Tells a program that acts on a resource by itself whether it has to leave that resource alone on this node.</summary>
internal static class ManagementRoute
{
    public static async Task GetAsync(HttpContext context, ManagerDaemon daemon)
    {
        var resource = context.Request.Query["resource"].ToString();
        var view = await CallerView.OfAsync(daemon.Loop, ApiRoutes.Caller(context), core => core.GetCibExcerpt(resource))
            .ConfigureAwait(false);

        // The part of the configuration that a limited user may read would give a wrong answer.
        if (view.IsLimited || view.Cib is not { } cib)
        {
            throw new RequestRefusedException(403, AnswerCodes.Permission, Message.Of(
                "management-denied", "Permission denied: access control is on, and only root and hacluster may ask this."));
        }

        var wall = DateTimeOffset.Now;
        var now = new CibDateTime(wall.ToUnixTimeSeconds(), (int)wall.Offset.TotalSeconds);
        var isManaged = ManagedState.IsManagedOn(CibUpgrade.Upgrade(cib).Document, now, resource, daemon.Identity.NodeName);
        await ApiRoutes.WriteAsync(context, new ResourceManagement(isManaged), ApiJson.Default.ResourceManagement).ConfigureAwait(false);
    }
}
