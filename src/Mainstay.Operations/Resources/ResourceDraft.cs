using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Local;
using Mainstay.Operations.Ring;
using Mainstay.Operations.Rules;

namespace Mainstay.Operations.Resources;

/// <summary>A copy of the CIB to which a guided command adds its resources, with the edits and checks of all other commands.</summary>
internal class ResourceDraft(OperationContext context, XDocument original) : ICibDraft
{
    public const string Never = "-INFINITY";

    public XDocument Cib { get; } = new(original);

    public IdPool Ids => field ??= new IdPool(Cib);

    public bool IsForced => false;

    private HostFacts Host => field ??= new HostFacts(InstalledAgents.Open(context))
    {
        TrustsPaths = true,
        RingOwnerOf = address => RingOwners.Find(context, address),
    };

    public static Dictionary<string, string> Pairs(params IEnumerable<(string Name, string Value)> pairs) =>
        pairs.ToDictionary(pair => pair.Name, pair => pair.Value, StringComparer.Ordinal);

    /// <summary>A rule that bans a resource from the nodes that match.</summary>
    public static NewLocationRule Rule(string resource, string suffix, params string[] words) =>
        new(new LocationSubject(resource, IsPattern: false), (id, ids) => RuleWriter.Write(words, id, RulePlace.Location, ids))
        {
            ConstraintId = $"{resource}-{suffix}",
            Score = Never,
        };

    /// <summary>The parameters of <c>ocf:mainstay:Address</c> for an address with an optional prefix length.</summary>
    /// <exception cref="CommandFailure">The address is not valid.</exception>
    public static Dictionary<string, string> AddressParameters(string address)
    {
        var parts = address.Split('/', 2);
        if (ValueRule.Address.Problem("address", parts[0]) is { } problem) throw new CommandFailure(problem);
        return Pairs(new[] { "ip", "cidr_netmask" }.Zip(parts));
    }

    public void Emit(Report report) => context.Emit(report);

    public void AddRule(NewLocationRule rule) => LocationEdits.AddRule(this, rule, meaningOf: element => element.ToString());

    /// <summary>Adds a primitive, with the operations that its agent advises.</summary>
    public XElement Add(NewPrimitive wanted)
    {
        ResourceEdits.ReserveId(this, wanted.Id, wanted.Agent);
        var isMonitorOnly = wanted.Agent.Standard == AgentStandard.Stonith;
        var operations = AdvisedOperations.Complete(wanted.Operations, Host.Describe(wanted.Agent), isMonitorOnly, this);
        var primitive = (wanted with { Operations = operations }).Write(Ids);
        ResourceEdits.Add(this, primitive);
        return primitive;
    }

    /// <summary>Runs the usual checks, and returns their warnings.</summary>
    /// <exception cref="CommandFailure">A check has refused the draft.</exception>
    public List<Report> Check()
    {
        SchemaFit.Apply(original, Cib);
        var findings = ConfigurationChecks.Check(original, Cib, Host, CheckPolicy.Strict).ToList();
        var errors = findings.FindAll(finding => finding.Severity == ReportSeverity.Error);
        if (errors.Count == 0) return findings;
        throw new CommandFailure(errors.ConvertAll(error => error with { CanForce = false, OverrideHint = "" }));
    }
}
