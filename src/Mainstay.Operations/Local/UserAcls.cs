using Mainstay.Cib;
using Mainstay.Hosts.Trust;

namespace Mainstay.Operations.Local;

/// <summary>The access control lists in the configuration that this host has stored.</summary>
public static class UserAcls
{
    /// <summary>Whether access control lists limit a user. Null stands for the user who runs this process.</summary>
    public static bool ApplyTo(OperationContext context, string? user)
    {
        if (user is null or HostPermissions.Superuser) return false;
        var paths = HostPaths.Of(context.Environment);
        if (CibLoad.StoredOn(paths) is not { } stored) return new LocalHost(paths).HasCib;
        return CibAcl.IsActive(stored, new CibDateTime(context.Now.ToUnixTimeSeconds(), 0));
    }
}
