using Mainstay.Api;
using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Api;

/// <summary>A cluster that can be asked about its past.</summary>
internal interface IHistorySource : IApplyTarget
{
    /// <summary>The cluster that the environment names, or else the one of this host.</summary>
    static IHistorySource Open(ToolContext context, Toolbox toolbox) =>
        RemoteCluster.IsChosen(context) ? new RemoteCluster(context) : new OwnCluster(context, toolbox);

    /// <summary>The newest changes of the configuration, the newest first.</summary>
    IReadOnlyList<RevisionView> Revisions(string? limit);

    /// <summary>One change with its difference.</summary>
    RevisionView Revision(string name);

    /// <summary>The failures between two moments.</summary>
    IncidentList Incidents(string? from, string? to);

    /// <summary>The names of all nodes, including remote and guest nodes.</summary>
    IReadOnlyList<string> Nodes();

    /// <summary>The ids of a resource and of all resources inside it; none if it is not configured.</summary>
    IReadOnlyList<string> Family(string resource);

    /// <summary>The newest lines of a node that a search selects, the newest first and without secrets.</summary>
    ClusterLog Log(string node, LogSearch search);
}
