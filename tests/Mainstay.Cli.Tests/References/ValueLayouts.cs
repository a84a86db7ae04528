using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Tests.References;

/// <summary>The ways in which several tools may have left one value in a configuration.</summary>
/// <param name="owner">The id or the name of the element that has the sets.</param>
/// <param name="kind">The name of the sets' element.</param>
/// <param name="name">The name of the value.</param>
/// <param name="old">The value that is in effect at first.</param>
internal sealed class ValueLayouts(string owner, string kind, string name, string old)
{
    /// <summary>The set that holds the value in effect.</summary>
    public const string Winner = "winner";

    private const string Start = """
        <cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
          <configuration>
            <crm_config/>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>
              <primitive id="power" class="stonith" type="fence_test"/>
              <primitive id="spare" class="stonith" type="fence_test"/>
              <template id="t" class="ocf" provider="heartbeat" type="Dummy"/>
              <primitive id="r" template="t"/>
              <primitive id="other" class="ocf" provider="heartbeat" type="Dummy"/>
              <clone id="c"><group id="g"><primitive id="m" class="ocf" provider="heartbeat" type="Dummy"/></group></clone>
            </resources>
            <constraints/>
            <rsc_defaults/><op_defaults/>
            <tags><tag id="label"><obj_ref id="r"/></tag></tags>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """;

    private bool IsNode => owner == "2";

    private bool IsResource => owner is "r" or "c" or "power";

    private string Neighbour => IsNode ? "1" : "other";

    /// <summary>The layouts in which every command must reach its goal.</summary>
    public IEnumerable<(string Name, XDocument Cib)> Plain()
    {
        yield return Layout("one set", (owner, Set(Winner, 1)));
        yield return Layout("an empty first set", (owner, Set("first", 0) + Set(Winner, 1)));
        yield return Layout("two sets", (owner, Set("first", 1) + Set(Winner, 1)));
        yield return Layout("scores", (owner, Set("first", 1, "5") + Set(Winner, 1, "9") + Set("last", 1)));
        yield return Layout("twice in a set", (owner, Set(Winner, 2)));
        yield return Layout("an expired first set", (owner, Set("first", 0, rule: "lt") + Set(Winner, 1)));
    }

    /// <summary>The layouts in which a command may instead name the set that still wins.</summary>
    public IEnumerable<(string Name, XDocument Cib)> Guarded()
    {
        yield return Layout("a rule", (owner, Set("first", 0) + Set(Winner, 1, "9", rule: "gt")));
        if (!IsNode && !IsResource) yield break;
        yield return Layout("a shared set", (Neighbour, Set(Winner, 1)), (owner, $"<{kind} id-ref='{Winner}'/>"));
        yield return Layout(
            "a shared pair", (Neighbour, Set(Winner, 1)), (owner, $"<{kind} id='own'><nvpair id-ref='{Winner}-0'/></{kind}>"));
        if (owner == "r") yield return Layout("a template", ("t", Set(Winner, 1, "9")));
        if (owner == "c") yield return Layout("a member", (owner, Set("first", 1)), ("m", Set(Winner, 1)));
        if (IsNode) yield return Transient();
    }

    public (string Name, XDocument Cib) Layout(string title, params (string Owner, string Sets)[] parts)
    {
        var cib = XDocument.Parse(Start);
        foreach (var (id, sets) in parts) Find(cib, id).AddFirst(XElement.Parse($"<sets>{sets}</sets>").Elements());
        return (title, cib);
    }

    public (string Name, XDocument Cib) Transient()
    {
        var cib = XDocument.Parse(Start);
        cib.Descendants("node_state").Last().Add(XElement.Parse($"<transient_attributes id='2'>{Set(Winner, 1)}</transient_attributes>"));
        return ("a transient attribute", cib);
    }

    public string Set(string id, int pairs, string? score = null, string? rule = null)
    {
        var date = rule == "lt" ? "operation='lt' end='2001-01-01'" : "operation='gt' start='2001-01-01'";
        return $"<{kind} id='{id}'{(score is null ? "" : $" score='{score}'")}>"
            + (rule is null ? "" : $"<rule id='{id}-rule' score='0'><date_expression id='{id}-date' {date}/></rule>")
            + string.Concat(Enumerable.Range(0, pairs).Select(number => $"<nvpair id='{id}-{number}' name='{name}' value='{old}'/>"))
            + $"</{kind}>";
    }

    /// <summary>The value as the scheduler reads it. For the clone, that is the value of its innermost member.</summary>
    public string? InEffect(XDocument cib) => InEffect(cib, owner == "c" ? "m" : owner);

    /// <summary>The value of the node or resource that may share the setting.</summary>
    public string? OfNeighbour(XDocument cib) => IsNode || IsResource ? InEffect(cib, Neighbour) : null;

    private static XElement Find(XDocument cib, string id) =>
        cib.Descendants().First(element => element.Name.LocalName == id || (string?)element.Attribute("id") == id);

    private string? InEffect(XDocument cib, string id)
    {
        var now = new CibDateTime(1_800_000_000, 0);
        var state = ClusterSnapshot.Read(cib, 1_800_000_000).State;
        if (IsNode && kind == "utilization")
        {
            var status = cib.Descendants("transient_attributes").Where(transient => (string?)transient.Attribute("id") == id);
            return status.Append(Find(cib, id)).Select(Evaluate).FirstOrDefault(value => value is not null);
        }

        if (IsNode) return state.FindNode("n" + id)!.Attributes.GetValueOrDefault(name);
        if (IsResource && kind == "meta_attributes") return Scheduler.ResourceStatus.Find(state, id)[0].Meta[name];
        if (IsResource) return EffectiveResource.Of(Find(cib, id)).Values(kind, new RuleInput { Now = now })[name];
        return Evaluate(Find(cib, id));

        string? Evaluate(XElement parent)
        {
            var ids = IdIndex.OnDemand(cib.Root!);
            var sets = new NvSets(ids, new RuleEvaluator(ids));
            return sets.Evaluate(parent, kind, new RuleInput { Now = now }, alwaysFirst: NvSets.BootstrapOptionsId)[name];
        }
    }
}
