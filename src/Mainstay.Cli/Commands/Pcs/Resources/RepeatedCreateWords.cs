using System.Xml.Linq;
using Mainstay.Agents;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary>
/// Programs build <c>update</c> from the words of <c>create</c>. This takes out the words that only repeat the resource's agent
/// or container. A word that names another agent or container stays, so that <c>update</c> judges it.
/// </summary>
internal sealed class RepeatedCreateWords
{
    public RepeatedCreateWords(XElement resource, IEnumerable<string> words, bool isFuture)
    {
        Rest = [.. words];
        if (resource.Name != "primitive") return;
        var parent = resource.Parent!;
        if (CibTree.IsClone(parent)) TakeClone(parent, isFuture);
        else if (CibTree.IsResource(parent)) TakeGroupOrBundle(parent);
        if (ConfiguredAgent.AgentOf(resource) is { } agent) TakeAgent(agent);
    }

    /// <summary>The parameters, operations and meta attributes of the resource itself.</summary>
    public List<string> Rest { get; }

    /// <summary>The meta attributes for the clone around the resource.</summary>
    public Dictionary<string, string> CloneMeta { get; private set; } = [with(StringComparer.Ordinal)];

    private void TakeAgent(AgentId agent)
    {
        string[] names = [agent.Type, agent.ToString(), $"{agent.Provider}:{agent.Type}", $"ocf::{agent.Provider}:{agent.Type}"];
        var parameters = Rest.TakeWhile(word => word is not ("op" or "meta"));
        var named = parameters.FirstOrDefault(word => names.Contains(word, StringComparer.OrdinalIgnoreCase));
        if (named is not null) Rest.Remove(named);
    }

    private void TakeGroupOrBundle(XElement container)
    {
        var start = Rest.IndexOf(container.Name.LocalName);
        if (start >= 0 && Rest.ElementAtOrDefault(start + 1) == container.Id()) Rest.RemoveRange(start, 2);
    }

    private void TakeClone(XElement clone, bool isFuture)
    {
        var start = Rest.FindIndex(word => word == "clone" || (word == "promotable" && CibTree.IsPromotable(clone)));
        if (start < 0) return;
        Rest.RemoveAt(start);
        if (Rest.ElementAtOrDefault(start) == clone.Id()) Rest.RemoveAt(start);

        // As in 'create', a later 'meta' belongs to the clone only with --future.
        var options = Rest.Skip(start).TakeWhile(word => word != "op" && (isFuture || word != "meta")).ToList();
        Rest.RemoveRange(start, options.Count);
        CloneMeta = PcsArguments.Pairs(options.Where(word => word != "meta"));
    }
}
