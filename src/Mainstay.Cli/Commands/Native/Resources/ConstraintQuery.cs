using System.Xml.Linq;
using Mainstay.Cli.Text.Status;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary><c>crm_resource --constraints</c> and <c>--stack</c>: what a resource is placed by, and along with what.</summary>
internal sealed class ConstraintQuery
{
    private readonly XDocument _cib;
    private readonly NativeOutput _output;
    private readonly ILookup<string, Scheduler.LocationScore> _scores;
    private readonly bool _isRecursive;
    private readonly XElement _list = new("constraints");

    private ConstraintQuery(ResourceCall call, bool isRecursive)
    {
        _cib = call.Cib;
        _output = call.Output;
        _scores = call.State.LocationScores.ToLookup(score => score.Resource.Id, StringComparer.Ordinal);
        _isRecursive = isRecursive;
    }

    /// <summary>Prints the constraints of the resource; with recursion those of everything it is colocated with.</summary>
    public static int Print(ResourceCall call, bool isRecursive)
    {
        var listing = new ConstraintQuery(call, isRecursive);
        var id = CibTree.Id(call.Options.Has("force") ? call.Resource : CibTree.Outermost(call.Resource));
        listing.Locations(id, "");
        listing.Colocations(id, "", ofDependents: true, [id]);
        listing.Colocations(id, "", ofDependents: false, [id]);
        call.Output.Element(listing._list);
        return call.Output.Finish(NativeExit.Ok);
    }

    /// <summary>The resources that are placed with this one, and those placed with them, nearest first along each chain.</summary>
    public static IReadOnlyList<string> Dependents(XDocument cib, string id)
    {
        var found = new List<string>();
        Walk(id);
        return found;

        void Walk(string primary)
        {
            var direct = Related(cib, primary, ofDependents: true)
                .Where(c => Cib.Score.Parse(c.Text("score") ?? "INFINITY").Value > 0).Select(c => c.Text("rsc") ?? "");
            foreach (var dependent in direct.Where(d => d != id && !found.Contains(d)))
            {
                found.Add(dependent);
                Walk(dependent);
            }
        }
    }

    private static IEnumerable<XElement> Related(XDocument cib, string id, bool ofDependents) =>
        (CibTree.FindSection(cib, "constraints")?.Elements("rsc_colocation") ?? [])
            .Where(constraint => constraint.Text(ofDependents ? "with-rsc" : "rsc") == id)
            .OrderBy(constraint => constraint.Text(ofDependents ? "rsc" : "with-rsc"), StringComparer.Ordinal);

    private void Locations(string id, string indent)
    {
        if (_scores.Contains(id)) _output.Line($"{Heading(indent)}Locations:");
        foreach (var found in _scores[id])
        {
            var (node, score) = (found.Node.Name, Scheduler.PlacementRecord.ScoreText(found.Score));
            _output.Line($"{indent}  * Node {node} (score={score}, id={found.ConstraintId}, rsc={id})");
            _list.Add(StatusXml.Make("rsc_location", ("node", node), ("rsc", id), ("id", found.ConstraintId), ("score", score)));
        }
    }

    private void Colocations(string id, string indent, bool ofDependents, IReadOnlyList<string> path)
    {
        var found = Related(_cib, id, ofDependents).ToList();
        if (found.Count > 0)
        {
            _output.Line(Heading(indent) + (ofDependents ? $"Resources colocated with {id}:" : $"Resources {id} is colocated with:"));
        }

        foreach (var constraint in found)
        {
            var other = constraint.Text(ofDependents ? "rsc" : "with-rsc") ?? "";
            var score = constraint.Text("score") ?? "INFINITY";
            _list.Add(new XElement(
                "rsc_colocation",
                new XAttribute("id", CibTree.Id(constraint)),
                new XAttribute("rsc", constraint.Text("rsc") ?? ""),
                new XAttribute("with-rsc", constraint.Text("with-rsc") ?? ""),
                new XAttribute("score", score),
                new XAttribute("node-attribute", constraint.Text("node-attribute") ?? "#uname"),
                Role(constraint, "rsc-role"),
                Role(constraint, "with-rsc-role")));
            if (path.Contains(other, StringComparer.Ordinal))
            {
                _output.Line($"{indent}  * {other} (id={CibTree.Id(constraint)} - loop)");
                continue;
            }

            var role = Role(constraint, "with-rsc-role") is { } of ? $", {(ofDependents ? "needs" : "with")} role={of.Value}" : "";
            _output.Line($"{indent}  * {other} (score={score}{role}, id={CibTree.Id(constraint)})");
            var inner = indent + "    ";
            Locations(other, inner);
            if (_isRecursive)
            {
                Colocations(other, inner, ofDependents, [.. path, other]);
            }
        }
    }

    private static XAttribute? Role(XElement constraint, string name) => constraint.Text(name) switch
    {
        "Promoted" or "Master" => new XAttribute(name, "Promoted"),
        "Unpromoted" or "Slave" => new XAttribute(name, "Unpromoted"),
        _ => null,
    };

    // Below the first level, headings are items of a list too.
    private static string Heading(string indent) => indent.Length > 0 ? $"{indent}* " : indent;
}
