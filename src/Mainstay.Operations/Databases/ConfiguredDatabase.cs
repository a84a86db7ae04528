using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Operations.Databases;

/// <summary>A resource of one of Mainstay's agents for databases.</summary>
/// <param name="Name">The id of the primitive.</param>
/// <param name="Service">The id of its clone.</param>
/// <param name="Server">Where the server is.</param>
/// <param name="Policy">How it replicates.</param>
/// <param name="Mistakes">What is wrong with the parameters.</param>
public sealed record ConfiguredDatabase(
    string Name, string Service, ServerInstallation Server, DatabasePolicy Policy, IReadOnlyList<Message> Mistakes)
{
    /// <summary>The meta attribute with which an administrator accepts that a move of the primary can empty some tables.</summary>
    public const string UnsafeTablesMeta = "mainstay-unsafe-tables";

    /// <summary>Whether it has that attribute.</summary>
    public bool AcceptsUnsafeTables { get; init; }

    /// <summary>The databases in a section of resources.</summary>
    public static List<ConfiguredDatabase> AllIn(XElement? resources) =>
    [
        .. from primitive in EffectiveResource.Primitives(resources)
           let engine = DatabaseParameters.EngineOf(primitive.Provider, primitive.Type)
           where engine is not null
           let parameters = new DatabaseParameters(primitive.Parameter)
           let service = CibTree.Id(CibTree.Outermost(primitive.Element))
           select new ConfiguredDatabase(
               primitive.Id, service, parameters.ReadServer(engine.Value), parameters.ReadPolicy(), parameters.Problems)
           {
               AcceptsUnsafeTables = DatabaseParameters.ParseSwitch(primitive.Meta(UnsafeTablesMeta)) == true,
           },
    ];

    /// <summary>The failure for a name that no database has.</summary>
    public static CommandFailure NotFound(string name) => CommandFailure.Of(
        "database-not-found", $"there is no database '{name:id}': 'mainstay database status' lists them", ReportCategory.NotFound);
}
