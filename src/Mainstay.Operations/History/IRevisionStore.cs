using System.Xml.Linq;
using Mainstay.Client;

namespace Mainstay.Operations.History;

/// <summary>The revisions of the configuration that a node has stored.</summary>
public interface IRevisionStore
{
    /// <summary>Lists them, the last one stored first.</summary>
    IReadOnlyList<CibRevision> ListRevisions();

    /// <summary>Reads the part of a revision that the caller may see.</summary>
    XDocument ReadRevision(long number);

    /// <summary>Lists the forks of this node, and then the open ones of the other members.</summary>
    IReadOnlyList<ConfigurationFork> ListForks();

    /// <summary>Ends the report of a fork on all members.</summary>
    void SettleFork(string name);
}
