using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Volumes;

/// <summary>A resource of <c>ocf:mainstay:Volume</c>.</summary>
/// <param name="Name">The id of the primitive.</param>
/// <param name="Service">The id of its clone.</param>
/// <param name="Settings">Its parameters.</param>
/// <param name="Mistakes">What is wrong with them.</param>
public sealed record ConfiguredVolume(string Name, string Service, VolumeSettings Settings, IReadOnlyList<Message> Mistakes)
{
    /// <summary>The members of groups that mount a folder of the volume.</summary>
    public IReadOnlyList<ConfiguredFolder> Folders { get; init; } = [];

    /// <summary>The outermost resources that have such a member, or that a mandatory colocation puts with the volume.</summary>
    public IReadOnlyList<string> Users { get; init; } = [];

    /// <summary>The nodes of the two copies.</summary>
    public IReadOnlyList<string> Nodes => [Settings.First.Node, Settings.Second.Node];

    /// <summary>The volumes in a section of resources. The constraints beside that section tell who uses them.</summary>
    public static List<ConfiguredVolume> AllIn(XElement? resources) =>
    [
        .. from primitive in EffectiveResource.Primitives(resources)
           where VolumeParameters.IsVolume(primitive.Provider, primitive.Type)
           select Read(primitive, resources!),
    ];

    /// <summary>The failure for a name that no volume has.</summary>
    public static CommandFailure NotFound(string name) => CommandFailure.Of(
        "volume-not-found", $"there is no volume '{name:id}': 'mainstay volume status' lists them", ReportCategory.NotFound);

    private static ConfiguredVolume Read(EffectiveResource primitive, XElement resources)
    {
        var parameters = new VolumeParameters(primitive.Parameter);
        var service = CibTree.Id(CibTree.Outermost(primitive.Element));
        var folders = ConfiguredFolder.AllIn(resources).FindAll(folder => folder.Volume == primitive.Id);
        var users = folders.Select(folder => folder.Service).Concat(Followers(resources, service));
        return new ConfiguredVolume(primitive.Id, service, parameters.Read(), parameters.Problems)
        {
            Folders = folders,
            Users = [.. users.Distinct(StringComparer.Ordinal)],
        };
    }

    private static IEnumerable<string> Followers(XElement resources, string service)
    {
        var outermost = resources.Descendants()
            .Where(element => element.Name.LocalName is "primitive" or "group" or "clone" or "master" or "bundle")
            .ToLookup(CibTree.Id, element => CibTree.Id(CibTree.Outermost(element)), StringComparer.Ordinal);
        return
            from colocation in resources.Parent?.Element("constraints")?.Elements("rsc_colocation") ?? []
            where colocation.Text("score") is "INFINITY" or "+INFINITY"
            where Named(colocation, "with-rsc").SelectMany(id => outermost[id]).Contains(service, StringComparer.Ordinal)
            from follower in Named(colocation, "rsc").SelectMany(id => outermost[id])
            where follower != service
            select follower;
    }

    private static IEnumerable<string> Named(XElement colocation, string attribute) => colocation.Text(attribute) is { } id
        ? [id]
        : colocation.Descendants("resource_ref").Select(CibTree.Id);
}

/// <summary>A resource of <c>ocf:mainstay:VolumeFolder</c>.</summary>
/// <param name="Id">The id of the primitive.</param>
/// <param name="Service">The id of its group, or its own.</param>
/// <param name="Volume">The volume that has the data.</param>
/// <param name="Directory">Where the service sees the data.</param>
/// <param name="From">The node that has the original, or null.</param>
public sealed record ConfiguredFolder(string Id, string Service, string Volume, string Directory, string? From)
{
    /// <summary>The folders in a section of resources.</summary>
    public static List<ConfiguredFolder> AllIn(XElement? resources) =>
    [
        .. from primitive in EffectiveResource.Primitives(resources)
           where primitive is { Provider: "mainstay", Type: VolumeNames.FolderAgent }
           select new ConfiguredFolder(
               primitive.Id,
               CibTree.Id(CibTree.Outermost(primitive.Element)),
               primitive.Parameter("volume") ?? "",
               Path.TrimEndingDirectorySeparator(primitive.Parameter("directory") ?? ""),
               primitive.Parameter("from")),
    ];
}
