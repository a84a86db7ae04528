using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Resources;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Volumes;

/// <summary>Edits the resources and constraints of one volume in a copy of the CIB.</summary>
internal sealed class VolumeResources(OperationContext context, XDocument original, string name) : ResourceDraft(context, original)
{
    private const string RuleSuffix = "on-its-nodes";

    public static string CloneIdOf(string volume) => $"{volume}-clone";

    /// <summary>Returns the CIB with the volume, and the warnings of the usual checks.</summary>
    /// <exception cref="CommandFailure">A check has refused it.</exception>
    public (XDocument Cib, List<Report> Warnings) Add(VolumeSettings settings)
    {
        var parameters = Pairs([.. VolumeParameters.Write(settings), (VolumeParameters.Secret, SecretFiles.Marker)]);

        // The keepers decide which node is fit. A node that earlier failures had banned could not return as a secondary.
        var meta = Pairs(("failure-timeout", "10min"), ("migration-threshold", "INFINITY"));
        var agent = new AgentId(AgentStandard.Ocf, "mainstay", VolumeNames.Agent);
        var primitive = Add(new NewPrimitive(name, agent, parameters, meta, Operations: []));
        CloneEdits.Clone(this, primitive, new NewClone(CloneIdOf(name), Pairs(("clone-max", "2")), IsPromotable: true));
        KeepOn(CloneIdOf(name), settings);
        return (Cib, Check());
    }

    /// <summary>Gives the copy of a node other storage, another address or another node.</summary>
    public XDocument ReplaceCopy(ConfiguredVolume volume, string node, VolumeCopy copy)
    {
        var before = volume.Settings;
        var after = before.First.Node == node ? before with { First = copy } : before with { Second = copy };
        var changes = VolumeParameters.Write(after).Except(VolumeParameters.Write(before));
        ResourceEdits.SetParameters(this, this.Resource(name), Pairs(changes));
        if (copy.Node == node) return Cib;
        var rule = CibTree.FindSection(Cib, "constraints")?.Elements().FirstOrDefault(ban => ban.Id() == $"{volume.Service}-{RuleSuffix}");
        if (rule is null) KeepOn(volume.Service, after);
        foreach (var test in rule?.Descendants("expression") ?? [])
        {
            if (test.Text("attribute") == "#uname" && test.Text("value") == node) test.SetAttributeValue("value", copy.Node);
        }

        return Cib;
    }

    public XDocument Disable()
    {
        ResourceStateEdits.Disable(this, CibTree.Outermost(this.Resource(name)));
        return Cib;
    }

    public XDocument Remove()
    {
        if (CibTree.FindResource(Cib, name) is { } primitive) new ResourceRemoval(Cib).Remove([primitive]);
        return Cib;
    }

    /// <summary>The other nodes need no DRBD, so they must not even probe.</summary>
    private void KeepOn(string clone, VolumeSettings settings) => AddRule(
        Rule(clone, RuleSuffix, "#uname", "ne", settings.First.Node, "and", "#uname", "ne", settings.Second.Node) with
        {
            Discovery = "never",
        });
}
