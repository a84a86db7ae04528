using System.Xml.Linq;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>
/// The values without a rule that a definition adds to a node, the properties or the defaults. The definition reaches only one
/// set, and another tool may have put the same name into a set that takes precedence.
/// </summary>
internal sealed class AddedValues
{
    private readonly string _section;
    private readonly string? _node;
    private readonly bool _namesItsSet;
    private readonly List<ValueWish> _wishes;

    /// <summary>Reads a definition before it is put into a draft, which takes it apart.</summary>
    public AddedValues(XElement definition)
    {
        var isSet = definition.Name.LocalName is PropertyEdits.SetKind or PairSyntax.Meta;
        _section = CrmObject.Section(definition);
        _node = definition.Name == "node" ? definition.Text("uname") : null;
        _namesItsSet = isSet && definition.Id() is not (PropertyEdits.SetId or "rsc-options" or "op-options");
        var sets = _node is not null ? definition.Elements() : isSet ? [definition] : [];
        _wishes =
        [
            .. from set in sets
               where set.Element("rule") is null
               from pair in NvSetEditor.Pairs(set)
               where pair.Value.Length > 0
               select new ValueWish(set.Name.LocalName, pair.Key, pair.Value),
        ];
    }

    /// <summary>Does that for the definitions of a text. A text that has a name twice, such as an export, means both places.</summary>
    public static void PutIntoEffect(Draft draft, IEnumerable<AddedValues> definitions)
    {
        var all = from definition in definitions from wish in definition._wishes select (Definition: definition, Wish: wish);
        foreach (var values in all.GroupBy(value => (value.Definition._section, value.Definition._node, value.Wish.Kind, value.Wish.Name)))
        {
            if (values.ToList() is [var (definition, wish)]) definition.PutIntoEffect(draft, wish);
        }
    }

    /// <summary>Gives the values to the sets that take precedence too, unless the definition names its set.</summary>
    public void PutIntoEffect(Draft draft)
    {
        PutIntoEffect(draft, [this]);
        if (_section != "crm_config" || _namesItsSet) return;
        var section = CibTree.Section(draft.Cib, _section);
        foreach (var wish in _wishes)
        {
            if (PropertyEdits.OverridingName(section, wish.Name) is not { } newName) continue;
            if (!_wishes.Exists(other => other.Name == newName)) PutIntoEffect(draft, wish with { Name = newName });
        }
    }

    private void PutIntoEffect(Draft draft, ValueWish wish)
    {
        if ((_node is null ? CibTree.FindSection(draft.Cib, _section) : draft.FindNode(_node)) is not { } owner) return;
        wish.NoteOn(owner);
        var winner = SharedSettings.Named(owner, wish.Kind, wish.Name).Find(setting => !setting.IsConditional);
        if (_namesItsSet || winner is null || winner.Value == wish.Value) return;
        if (SharedSettings.TrySet(owner, wish.Kind, wish.Name, wish.Value!, draft.Ids.Take) is null)
        {
            winner.Entry.SetAttributeValue("value", wish.Value);
        }
    }
}
