using System.Globalization;
using System.Security;
using System.Text;
using System.Xml.Linq;

namespace Mainstay.Operations.Definitions;

/// <summary>
/// Reads an object from its words, and prints its text. A text is read back before it is shown. An object that would
/// come back changed is shown as XML, so that no setting is lost in an editor or a saved file.
/// </summary>
/// <param name="nodes">The names of the nodes, for fencing levels without a target.</param>
/// <param name="providerOf">The provider of an agent that is named without one.</param>
public sealed class ObjectSyntax(Func<IReadOnlyList<string>> nodes, Func<string, string> providerOf)
{
    /// <summary>The object of a definition. Its parts have no ids yet, and members only stand-ins.</summary>
    /// <exception cref="CommandFailure">The words are no definition.</exception>
    public XElement Read(IReadOnlyList<string> all)
    {
        ScriptText.RefuseDashes(all);
        var words = new WordReader(all);
        return all[0].ToLowerInvariant() switch
        {
            "node" => ClusterSyntax.ReadNode(words),
            "primitive" => ResourceSyntax.ReadPrimitive(words, "primitive", providerOf),
            "rsc_template" => ResourceSyntax.ReadPrimitive(words, "template", providerOf),
            "group" => ResourceSyntax.ReadContainer(words, "group"),
            "clone" => ResourceSyntax.ReadContainer(words, "clone"),
            "ms" or "master" => ResourceSyntax.ReadContainer(words, "master"),
            "bundle" => ResourceSyntax.ReadBundle(words),
            "tag" => ClusterSyntax.ReadTag(words),
            "location" => ConstraintSyntax.ReadLocation(words),
            "colocation" or "collocation" => ConstraintSyntax.ReadColocation(words),
            "order" => ConstraintSyntax.ReadOrder(words),
            "rsc_ticket" => ConstraintSyntax.ReadTicket(words),
            CrmObject.Topology => ClusterSyntax.ReadTopology(words, nodes()),
            "property" =>
                ClusterSyntax.ReadOptions(words, "crm_config", "cluster_property_set", "cib-bootstrap-options"),
            "rsc_defaults" => ClusterSyntax.ReadOptions(words, "rsc_defaults", PairSyntax.Meta, "rsc-options"),
            "op_defaults" => ClusterSyntax.ReadOptions(words, "op_defaults", PairSyntax.Meta, "op-options"),
            "role" => AccessSyntax.ReadRole(words),
            "acl_target" => AccessSyntax.ReadTarget(words),
            "alert" => ClusterSyntax.ReadAlert(words),
            "xml" => ReadXml(string.Join(' ', all.Skip(1))),
            _ => throw CommandFailure.Of(
                "crm-definition-unknown",
                $"syntax: Unknown command near <{all[0]:word}>{Suggestion.For(all[0], CrmObject.Kinds.Select(kind => kind.Word)):hint}: "
                + $"a configuration file may contain only definitions, and a continued line must end in '\\'"),
        };
    }

    /// <summary>The text of an object with its comments, ending in a line feed.</summary>
    public string Print(XElement element, TextStyle style, bool isOneLine = false)
    {
        if (isOneLine) return PrintDefinition(element, style, " ", " ") + "\n";
        var comments = element.Nodes().OfType<XComment>()
            .SelectMany(comment => comment.Value.Split('\n'))
            .Select(line => line.Trim())
            .Select(line => line is ['#', ..] ? line + "\n" : $"# {line}\n");
        return string.Concat(comments) + PrintDefinition(element, style, " \\\n\t", " \\\n") + "\n";
    }

    /// <summary>
    /// The meaning of an element as a text. It omits generated ids, default values, and order that has no effect.
    /// </summary>
    public static string Meaning(XElement element)
    {
        var text = new StringBuilder();
        Describe(element, isObject: true, text);
        return text.ToString();
    }

    /// <summary>A copy with stand-ins for its members. A set of defaults stays inside its section.</summary>
    public static XElement Definition(XElement element)
    {
        var copy = new XElement(element.Name, element.Attributes(), element.Nodes().Select(StandIn));
        if (element.Name == PairSyntax.Meta) _ = new XElement(element.Parent!.Name, copy);
        return copy;
    }

    private static XNode StandIn(XNode node) => node is XElement child && CibTree.IsResource(child)
        ? new XElement(ResourceSyntax.Member, child.Attribute("id"))
        : node;

    private static XElement ReadXml(string text)
    {
        var root = CibXml.Parse($"<cib>{text}</cib>", "the XML").Root!;
        var element = root.Elements().ToList() is [var only] ? only : throw CommandFailure.Of(
            "crm-xml-not-one-element", "xml: give exactly one element");
        if (element.Name.LocalName is "rsc_defaults" or "op_defaults")
        {
            element = element.Elements().FirstOrDefault() ?? element;
        }

        if (CrmObject.IsObject(element) && CrmObject.Name(element).Length > 0) return element;
        var hint = Suggestion.For(element.Name.LocalName, CrmObject.Kinds.Select(kind => kind.Element));
        throw CommandFailure.Of(
            "crm-xml-no-object",
            $"xml: <{element.Name:element}> is not an object of a configuration, or has no id{hint:hint}");
    }

    private static string[] XmlLines(XElement element, TextStyle style)
    {
        var copy = new XElement(element);
        copy.DescendantNodes().OfType<XComment>().Remove();
        copy.Elements("resource_set").Attributes().Where(IsDefault).Remove();
        foreach (var pair in copy.Descendants("nvpair").Where(pair => style.Hides(pair.Text("name") ?? "")))
        {
            pair.SetAttributeValue("value", "******");
        }

        var shown = element.Name == PairSyntax.Meta ? new XElement(element.Parent!.Name, copy) : copy;
        return CibXml.Print(shown).TrimEnd('\n').Split('\n');
    }

    /// <summary>Whether an attribute says what holds without it.</summary>
    public static bool IsDefault(XAttribute attribute) =>
        (attribute.Parent!.Name.LocalName, attribute.Name.LocalName, attribute.Value) switch
        {
            ("resource_set", "sequential" or "require-all", "true") or ("rule", "boolean-op", "and") => true,
            ("rule", "score", "INFINITY") => attribute.Parent.Parent?.Name != "rsc_location",
            ("expression", "value-source", "literal") => true,
            ("expression", "type", "string") => attribute.Parent.Text("operation") is "eq" or "ne",
            _ => false,
        };

    private static void Describe(XElement element, bool isObject, StringBuilder text)
    {
        var name = element.Name.LocalName;
        if (!isObject && CrmObject.IsMember(element))
        {
            text.Append($"<member {element.Id()}>");
            return;
        }

        var isNamed = isObject || name is "resource_ref" or "obj_ref" or "role" or "operations";
        text.Append('<').Append(name);
        var attributes = element.Attributes()
            .Where(attribute => (isNamed || attribute.Name != "id") && !IsDefault(attribute))
            .OrderBy(attribute => attribute.Name.LocalName, StringComparer.Ordinal);

        // An attribute's own ToString would create an XML writer each time.
        foreach (var attribute in attributes)
        {
            text.Append(CultureInfo.InvariantCulture, $" {attribute.Name}=\"{SecurityElement.Escape(attribute.Value)}\"");
        }

        var children = element.Elements()
            .Where(child => child.Name != "operations" || child.HasElements || child.HasAttributes)
            .OrderBy(SortKey, StringComparer.Ordinal);
        foreach (var child in children) Describe(child, isObject: false, text);
        text.Append('>');
    }

    // Members and the conditions of a rule have equal keys, so they keep their order.
    private static string SortKey(XElement child)
    {
        if (child.Name == "fencing-level") return $"{ClusterSyntax.Target(child)} {child.Text("index")}";
        return CrmObject.IsMember(child) || child.Parent!.Name == "rule" ? "" : child.Name.LocalName;
    }

    private string PrintDefinition(XElement element, TextStyle style, string partSeparator, string xmlSeparator) =>
        HasPlainText(element, style with { Obscured = [] })
            ? string.Join(partSeparator, Parts(element, style))
            : "xml " + string.Join(xmlSeparator, XmlLines(element, style));

    private bool HasPlainText(XElement element, TextStyle style)
    {
        var line = string.Join(' ', Parts(element, style));
        if (line.Length == 0 || line.AsSpan().ContainsAny('\n', '\r') || line.EndsWith('\\')) return false;
        try
        {
            var again = Read(ScriptText.Words(line));
            if (again.Name == "node") again.SetAttributeValue("id", again.Text("id") ?? again.Text("uname"));
            if (Meaning(again) != Meaning(element)) return false;
            var referenced = PartIds.Of(element).Where(style.Referenced.Contains);
            return !referenced.Except(PartIds.Of(again), StringComparer.Ordinal).Any();
        }
        catch (CommandFailure)
        {
            return false;
        }
    }

    private IEnumerable<string> Parts(XElement element, TextStyle style) => (CrmObject.Word(element) switch
    {
        "node" => ClusterSyntax.PrintNode(element, style),
        "primitive" or "rsc_template" => ResourceSyntax.PrintPrimitive(element, style, providerOf),
        "group" or "clone" or "ms" => ResourceSyntax.PrintContainer(element, style),
        "bundle" => ResourceSyntax.PrintBundle(element, style),
        "tag" => ClusterSyntax.PrintTag(element),
        "location" => ConstraintSyntax.PrintLocation(element, style),
        "colocation" or "order" or "rsc_ticket" => ConstraintSyntax.Print(element),
        CrmObject.Topology => ClusterSyntax.PrintTopology(element, nodes()),
        "property" or "rsc_defaults" or "op_defaults" => ClusterSyntax.PrintOptions(element, style),
        "role" => AccessSyntax.PrintRole(element),
        "acl_target" => AccessSyntax.PrintTarget(element),
        "alert" => ClusterSyntax.PrintAlert(element, style),
        _ => [],
    }).OfType<string>();
}
