using System.Xml.Linq;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>Single values in the sets of an object. New parts get their ids from <see cref="Draft.Change"/>.</summary>
internal static class Pairs
{
    /// <summary>A pair without an id.</summary>
    public static XElement Make(string name, string value) => new("nvpair", new XAttribute("name", name), new XAttribute("value", value));

    /// <summary>The pairs of a name.</summary>
    public static IEnumerable<XElement> Named(XElement owner, string kind, string name) =>
        owner.Elements(kind).Elements("nvpair").Where(pair => pair.Text("name") == name);

    /// <summary>Sets a value where it takes effect, and in the other sets without a rule that have the name.</summary>
    /// <param name="owner">The element with the sets.</param>
    /// <param name="kind">The sets' element.</param>
    /// <param name="name">The name.</param>
    /// <param name="value">The value.</param>
    /// <param name="setId">The id of a set that has to be made, where it is not the usual one.</param>
    public static void Set(XElement owner, string kind, string name, string value, Func<string>? setId = null)
    {
        new ValueWish(kind, name, value).NoteOn(owner);
        var present = SharedSettings.Named(owner, kind, name)
            .FindAll(setting => !setting.IsConditional && SharedSettings.IsExclusive(owner, setting));
        present.ForEach(setting => setting.Entry.SetAttributeValue("value", value));
        if (SharedSettings.TrySet(owner, kind, name, value) is not null) return;
        if (Named(owner, kind, name).FirstOrDefault() is { } pair)
        {
            pair.SetAttributeValue("value", value);
            return;
        }

        var set = owner.Elements(kind)
            .FirstOrDefault(candidate => candidate.Attribute("id-ref") is null && candidate.Element("rule") is null);
        if (set is null)
        {
            set = new XElement(kind, setId is null ? null : new XAttribute("id", setId()));
            owner.Add(set);
        }

        set.Add(Make(name, value));
    }

    /// <summary>Removes a name, and the sets that it leaves empty.</summary>
    public static void Remove(XElement owner, string kind, string name)
    {
        if (owner.Document is not { } cib) return;
        var filled = owner.Elements(kind).Where(set => set.HasElements && !SharedSettings.ReferencesTo(set).Any()).ToList();
        NvSetEditor.Set(owner, kind, [new(name, "")], new IdPool(cib));
        filled.Where(set => !set.HasElements).Remove();
    }

    /// <summary>Offers to remove a value from objects that would outweigh a new one above them.</summary>
    public static void OfferRemoval(CrmShell shell, IEnumerable<XElement> owners, string name)
    {
        foreach (var owner in owners.ToList())
        {
            var kind = owner.Name == "node" ? PairSyntax.Parameters : PairSyntax.Meta;
            if (!Named(owner, kind, name).Any()) continue;
            var question = Message.Of(
                "question-remove-attribute",
                $"'{name:option}' attribute already exists in {owner.Text("uname") ?? owner.Id():id}. Remove it?");
            if (shell.Confirm(question)) shell.Draft.Change(owner, () => Remove(owner, kind, name));
        }
    }

    /// <summary>All resources: primitives, then groups, then clones.</summary>
    public static IEnumerable<XElement> Resources(Draft draft) => CibTree.Resources(draft.Cib).OrderBy(CrmObject.Rank);
}
