using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>The cluster's name of this host.</summary>
public static class LocalNode
{
    /// <summary>
    /// What the caller was told (an agent has it in its environment), else what the manager says, else the host's name where no manager
    /// runs.
    /// </summary>
    public static string Name(OperationContext context)
    {
        if (context.Environment("OCF_RESKEY_CRM_meta_on_node") is { Length: > 0 } told)
        {
            return told;
        }

        if (!CibSource.Of(context, ignoreShadow: true).IsLive || !File.Exists(LocalManager.SocketPath(context)))
        {
            return HostName.Local(context);
        }

        try
        {
            return LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token)).Node;
        }
        catch (CommandFailure)
        {
            return HostName.Local(context);
        }
    }

    /// <summary>Whether this host is set up as a remote or guest node. The cluster need not answer.</summary>
    public static bool IsRemoteHost(OperationContext context) => new LocalHost(HostPaths.Of(context.Environment)).IsRemoteHost;

    /// <summary>Whether the running cluster, whose CIB is given, knows this host as a remote or guest node.</summary>
    public static bool IsRemoteIn(OperationContext context, CibDocument cib)
    {
        var remotes = RemoteNodeList.Read(cib.Section("resources"));
        return remotes.Nodes.Count > 0 && remotes.Contains(Name(context));
    }
}
