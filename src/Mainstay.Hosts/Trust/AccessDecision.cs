using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>The one decision whether a caller may use a route of the node agent.</summary>
public static class AccessDecision
{
    /// <summary>The code of a refusal by pcsd's permissions.</summary>
    public const string PermissionDenied = "permission-denied";

    /// <summary>Why a caller is refused; null for one who is let in.</summary>
    /// <param name="caller">Null for a caller who has proved no identity.</param>
    /// <param name="needed">What the route asks for.</param>
    /// <param name="action">What the caller wants, for the message.</param>
    public static ApiReport? Refuse(Principal? caller, RoutePermission needed, string action)
    {
        if (needed.Audience == RouteAudience.Anybody) return null;
        if (caller is null || caller.Kind != needed.Audience)
        {
            return ApiReport.Of(
                "error",
                ApiCodes.NotSignedIn,
                Message.Of(
                    "sign-in-needed",
                    "sign in, or send 'Authorization: Bearer TOKEN'; 'mainstay api token create' on a node creates a token"));
        }

        if (!caller.Rights.HasFlag(needed.Rights))
        {
            var word = needed.Rights.ToString().ToLowerInvariant();
            return ApiReport.Of(
                "error",
                PermissionDenied,
                Message.Of(
                    "permission-needed",
                    $"{action:action} requires the permission '{word:permission}' in {HostPermissions.FileName:file}"));
        }

        if (needed.Scope is { } scope && !caller.Scopes.Contains(scope, StringComparer.Ordinal))
        {
            return ApiScopes.Missing(scope, action);
        }

        // These routes act as root past the manager, so nothing could hold them to the lists.
        if (needed.Scope == ApiScopes.Hosts && caller.IsUnderAcls.Value)
        {
            return ApiReport.Of(
                "error",
                ApiCodes.AclDenied,
                Message.Of(
                    "superuser-only-under-acls",
                    $"while access control lists are on, {action:action} is allowed for {HostPermissions.Superuser:user} only"));
        }

        return null;
    }
}
