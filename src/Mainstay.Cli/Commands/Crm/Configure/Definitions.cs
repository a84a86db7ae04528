using System.Xml.Linq;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>Puts definitions into a draft: as new objects, added to those that are there, or in their place.</summary>
internal sealed class Definitions(CrmShell shell, Draft draft)
{
    /// <summary>One typed definition. Nodes, properties and defaults add to what is there; any other object has to be new.</summary>
    public void Create(XElement definition)
    {
        // With crmsh such a container makes the whole result invalid, and scripts count on nothing of it being committed.
        shell.IsSpoilt |= shell.IsScript && definition.Elements(ResourceSyntax.Member)
            .Any(member => draft.Find(member.Id()) is { } found && !CanHold(definition, found));
        foreach (var element in SchemaForms.Fit(draft, definition))
        {
            var old = draft.Counterpart(element);
            if (old is not null && !(IsAdditive(old) && CrmObject.Word(old) == CrmObject.Word(element))) throw Exists(element, old);

            // As with crmsh, the object is made without them.
            foreach (var member in element.Elements(ResourceSyntax.Member).Where(member => draft.Find(member.Id()) is null).ToList())
            {
                var problem = MissingMember(element, member.Id());
                member.Remove();
                if (shell.IsStrict || (element.Name != "bundle" && !ResourceSyntax.Members(element).Any()))
                {
                    throw new CommandFailure(problem);
                }

                shell.Reporter.Error(Report.Error("member-left-out", $"{problem.Message:problem}: it is left out"));
            }

            var values = new AddedValues(element);
            Put(element, isAdding: true);
            values.PutIntoEffect(draft);
        }

        NodeSection.MarkNewRemotes(draft.Original, draft.Cib);
    }

    /// <summary>Many definitions, in any order.</summary>
    /// <param name="all">The definitions, each with the place for messages.</param>
    /// <param name="isAdding">Whether nodes, properties and defaults keep the values that are not named.</param>
    /// <param name="scope">The objects that go unless they are defined again.</param>
    public void Apply(
        IReadOnlyList<(TextPlace Place, XElement Element)> all, bool isAdding, IReadOnlyList<XElement> scope)
    {
        // A container in XML has its members inside it, and a text has them once more by themselves.
        var own = all.Select(given => CrmObject.Key(given.Element)).ToHashSet(StringComparer.Ordinal);
        var fitted = (
            from given in all
            from element in SchemaForms.Fit(draft, given.Element)
            where !CibTree.IsResource(element) || element.Id() == given.Element.Id() || !own.Contains(element.Id())
            select (given.Place, Element: element)).ToList();
        var keys = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (place, element) in fitted)
        {
            if (element.Name == "node" && element.Attribute("id") is null) element.Add(new XAttribute("id", NodeId(element)));
            if (keys.Add(CrmObject.Key(element)) || IsAdditive(element)) continue;
            throw place.Locate(Repeated(element));
        }

        var gone = scope.Where(old => !keys.Contains(CrmObject.Key(old))).ToList();
        Release(fitted.ConvertAll(given => given.Element), gone);
        var added = new List<AddedValues>();
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (place, element) in fitted.OrderBy(given => CrmObject.Rank(given.Element)))
        {
            try
            {
                added.Add(new AddedValues(element));
                Put(element, !seen.Add(CrmObject.Key(element)) || isAdding, id => !keys.Contains(id));
            }
            catch (CommandFailure failure)
            {
                throw place.Locate(failure);
            }
        }

        if (isAdding) AddedValues.PutIntoEffect(draft, added);
        new Removal(shell, draft).Delete(gone.Where(old => old.Document is not null), id => keys.Contains(id));
        NodeSection.MarkNewRemotes(draft.Original, draft.Cib);
    }

    /// <summary>The refusal of a second definition of an object.</summary>
    public static CommandFailure Repeated(XElement element) =>
        CommandFailure.Of("definition-repeated", $"Duplicate resource: {CrmObject.Name(element):id}");

    /// <summary>Gives a container other members; those that it loses stand alone.</summary>
    /// <param name="container">The container.</param>
    /// <param name="ids">The members.</param>
    /// <param name="next">The part that follows them, or null.</param>
    public void SetMembers(XElement container, IReadOnlyList<string> ids, XElement? next = null)
    {
        var members = CheckedMembers(container, ids);
        foreach (var old in ResourceSyntax.Members(container).Except(members).ToList()) draft.Add(old);
        foreach (var member in members)
        {
            member.Remove();
            if (next is null) container.Add(member);
            else next.AddBeforeSelf(member);
        }
    }

    private static bool CanHold(XElement container, XElement member) =>
        member.Name == "primitive" || (member.Name == "group" && CibTree.IsClone(container));

    private static bool IsAdditive(XElement element) => element.Name.LocalName is "node" or "cluster_property_set" or PairSyntax.Meta;

    // What is left as it was keeps its ids, its comments and the order of its parts.
    private static bool IsSame(XElement old, XElement element) => ObjectSyntax.Meaning(old) == ObjectSyntax.Meaning(element)
        && PartIds.Of(element).All(PartIds.Of(old).ToHashSet(StringComparer.Ordinal).Contains)
        && (Commentary(element) is "" || Commentary(element) == Commentary(old));

    private static string Commentary(XElement element) =>
        string.Concat(element.Nodes().OfType<XComment>().SelectMany(comment => comment.Value).Where(char.IsLetterOrDigit));

    private static CommandFailure Exists(XElement element, XElement old) => CommandFailure.Of(
        "object-exists",
        $"Cannot create {CrmObject.Word(element):kind} with ID '{CrmObject.Name(element):id}': Found existing "
        + $"{CrmObject.Word(old):existing} with same ID. 'edit', 'set' and 'load update' change an object",
        ReportCategory.AlreadyExists);

    private static void AddPairs(XElement set, XElement more)
    {
        if (more.Element("rule") is { } rule)
        {
            set.Elements("rule").Remove();
            set.AddFirst(rule);
        }

        foreach (var pair in more.Elements("nvpair"))
        {
            var old = set.Elements("nvpair").FirstOrDefault(present => present.Text("name") == pair.Text("name"));
            if (old is null) set.Add(pair);
            else old.SetAttributeValue("value", pair.Text("value"));
        }
    }

    private string NodeId(XElement node) => draft.FindNode(node.Text("uname"))?.Id() ?? node.Text("uname")!;

    /// <summary>Frees the members that change their container, and removes containers whose members are wanted elsewhere.</summary>
    private void Release(List<XElement> elements, List<XElement> gone)
    {
        var wanted = elements.SelectMany(element => element.Elements(ResourceSyntax.Member), (element, member) => (member, element))
            .ToLookup(place => place.member.Id(), place => place.element.Id(), StringComparer.Ordinal);
        foreach (var old in elements.Select(draft.Counterpart).OfType<XElement>().Concat(gone).Where(CibTree.IsResource))
        {
            var isGone = gone.Contains(old);
            var leaving = ResourceSyntax.Members(old).Where(member =>
                isGone ? wanted.Contains(member.Id()) : !wanted[member.Id()].Contains(old.Id(), StringComparer.Ordinal));
            leaving.ToList().ForEach(draft.Add);
        }
    }

    private void Put(XElement element, bool isAdding, Func<string, bool>? isUntouched = null)
    {
        var old = draft.Counterpart(element);
        if (old is not null && CrmObject.Word(old) != CrmObject.Word(element)) throw Exists(element, old);
        if (element.Name == "node") CheckNode(element, old, isUntouched);
        var members = element.Elements(ResourceSyntax.Member).Select(member => member.Id()).ToList();
        CheckedMembers(old ?? element, members);
        ResolveReferences(element);
        var after = element.Element(ResourceSyntax.Member)?.ElementsAfterSelf().FirstOrDefault(part => !CrmObject.IsMember(part));
        if (old is null)
        {
            if (CibTree.OwnsId(element) && element.Name != "acl_target" && draft.HasId(element.Id()))
            {
                throw CommandFailure.Of(
                    "id-taken", $"{element.Id():id}: id is already in use", ReportCategory.AlreadyExists);
            }

            element.Elements(ResourceSyntax.Member).Remove();
            draft.Add(element);
            CorrectNames(element);
        }
        else if (isAdding && IsAdditive(old))
        {
            // Merging would rearrange the sets of a definition that says nothing new.
            if (!IsSame(old, element)) AddTo(old, element);
        }
        else if (!IsSame(old, element))
        {
            draft.Redefine(old, element);
            CorrectNames(old);
        }

        if (!CibTree.IsResource(element)
            || ResourceSyntax.Members(old ?? element).Select(member => member.Id())
            .SequenceEqual(members, StringComparer.Ordinal))
        {
            return;
        }

        SetMembers(old ?? element, members, old is null ? after : null);
        if (old is null && element.Name != "bundle") new References(shell, draft).MoveToContainer(members, element.Id(), isUntouched);
    }

    private void CheckNode(XElement node, XElement? old, Func<string, bool>? isUntouched)
    {
        node.SetAttributeValue("id", node.Text("id") ?? NodeId(node));
        if (draft.FindNode(node.Text("uname")) is { } namesake && namesake != old && isUntouched?.Invoke(CrmObject.Key(namesake)) != false)
        {
            throw CommandFailure.Of(
                "node-id-differs",
                $"the node {node.Text("uname"):node} has the id {namesake.Id():id}, not {node.Id():given}: leave "
                + $"the id out");
        }
    }

    private void AddTo(XElement old, XElement element)
    {
        // Before they are merged, as crmsh gives them.
        if (old.Name == "node") draft.Ids.Complete(element);
        draft.Change(old, () =>
        {
            if (old.Name != "node") AddPairs(old, element);
            foreach (var attribute in element.Attributes()) old.SetAttributeValue(attribute.Name, attribute.Value);
            foreach (var set in element.Elements().Where(_ => old.Name == "node"))
            {
                var same = old.Elements(set.Name)
                    .FirstOrDefault(present => present.Text("id-ref") == set.Text("id-ref") && RuleOf(present) == RuleOf(set));
                if (same is null) old.Add(set);
                else AddPairs(same, set);
            }
        });

        static string? RuleOf(XElement set) => set.Element("rule") is { } rule ? RuleSyntax.Print(rule, TextStyle.Plain) : null;
    }

    private Report MissingMember(XElement container, string id) =>
        Report.Error(
            "resource-not-found",
            $"{container.Id():container} refers to missing object {id:id}{draft.Hint(id):hint}",
            ReportCategory.NotFound);

    private List<XElement> CheckedMembers(XElement container, IReadOnlyList<string> ids) =>
        [.. ids.Select(id => CheckedMember(container, id))];

    private XElement CheckedMember(XElement container, string id)
    {
        var member = draft.Find(id) ?? throw new CommandFailure(MissingMember(container, id));
        if (!CanHold(container, member))
        {
            var kind = CrmObject.Word(container);
            throw CibTree.IsClone(container)
                ? CommandFailure.Of(
                    "clone-member-invalid",
                    $"a {kind:kind} may contain only a primitive or a group; {id:id} is "
                    + $"{CrmObject.Word(member):found}")
                : CommandFailure.Of(
                    "group-member-not-primitive",
                    $"a {kind:kind} may contain only primitives; {id:id} is {CrmObject.Word(member):found}");
        }

        if (CibTree.Parent(member) is not { } other || other == container) return member;
        throw CommandFailure.Of(
            "member-has-container",
            $"Cannot create {CrmObject.Title(container):container}: Child {CrmObject.Title(member):member} "
            + $"already in {CrmObject.Title(other):other}");
    }

    /// <summary>A reference may name the object whose part it means.</summary>
    private void ResolveReferences(XElement element)
    {
        foreach (var reference in element.Descendants().Attributes("id-ref"))
        {
            if (draft.Find(reference.Value)?.Element(reference.Parent!.Name)?.Text("id") is { } id) reference.Value = id;
        }
    }

    /// <summary>Agents differ in dashes and underscores, and people mix them up.</summary>
    private void CorrectNames(XElement element)
    {
        var pairs = element.Elements(PairSyntax.Parameters).Elements().Where(pair => pair.Text("name")?.Contains('-') == true).ToList();
        if (pairs.Count == 0 || ConfiguredAgent.AgentOf(element) is not { } agent || shell.Agents.Describe(agent) is not { } metadata)
        {
            return;
        }

        var known = ConfiguredAgent.KnownNames(agent, metadata);
        foreach (var name in pairs.Attributes("name").Where(name => !known.Contains(name.Value)))
        {
            if (known.Contains(name.Value.Replace('-', '_'))) name.Value = name.Value.Replace('-', '_');
        }
    }
}
