using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.History;

/// <summary>The revisions of this node's manager, which applies the access control lists to them.</summary>
internal sealed class ManagerRevisions(OperationContext context) : IRevisionStore
{
    /// <summary>The store that a command works with.</summary>
    public static IRevisionStore Of(OperationContext context) => context.StandIn<IRevisionStore>() ?? new ManagerRevisions(context);

    /// <inheritdoc/>
    public IReadOnlyList<CibRevision> ListRevisions()
    {
        if (CibSource.Of(context).FilePath is { } file)
        {
            throw CommandFailure.Of(
                "revisions-need-cluster",
                $"you are working on '{file:file}', which has no history: unset CIB_shadow and CIB_file first");
        }

        return LocalManager.Ask(context, static (client, token) => client.GetHistoryAsync(token));
    }

    /// <inheritdoc/>
    public XDocument ReadRevision(long number)
    {
        var xml = LocalManager.Ask(context, (client, token) => client.GetRevisionAsync(number, token));
        return CibXml.Parse(xml, $"checkpoint {number}");
    }

    /// <inheritdoc/>
    public IReadOnlyList<ConfigurationFork> ListForks() =>
        LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token)).Forks ?? [];

    /// <inheritdoc/>
    public void SettleFork(string name) => LocalManager.Tell(context, (client, token) => client.SettleForkAsync(name, token));
}
