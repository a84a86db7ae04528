using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>The cluster's name of this host.</summary>
public static class LocalNode
{
    /// <summary>
    /// What the caller was told (an agent has it in its environment), else what the manager says, else the host's name where no manager
    /// runs.
    /// </summary>
    public static string Name(OperationContext context) =>
        context.Environment("OCF_RESKEY_CRM_meta_on_node") is { Length: > 0 } told ? told : AskManager(context) ?? HostName.Local(context);

    /// <summary>The node whose daemons run on this host. The ring can know it by another name than the host's.</summary>
    public static string OfDaemons(OperationContext context) => AskManager(context) ?? HostPaths.Of(context.Environment).Name;

    /// <summary>Whether this host is set up as a remote or guest node. The cluster need not answer.</summary>
    public static bool IsRemoteHost(OperationContext context) => new LocalHost(HostPaths.Of(context.Environment)).IsRemoteHost;

    /// <summary>Whether the running cluster, whose CIB is given, knows this host as a remote or guest node.</summary>
    public static bool IsRemoteIn(OperationContext context, CibDocument cib)
    {
        var remotes = RemoteNodeList.Read(cib.Section("resources"));
        return remotes.Nodes.Count > 0 && remotes.Contains(Name(context));
    }

    // A preview edits a draft, and has to mean the same node as its command.
    private static string? AskManager(OperationContext context)
    {
        if (!CibSource.Of(context, ignoreShadow: true).KnowsNodes || !File.Exists(LocalManager.SocketPath(context))) return null;
        try
        {
            return LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token)).Node;
        }
        catch (CommandFailure)
        {
            return null;
        }
    }
}
