using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Sites;

/// <summary>The resources that run an instance of booth in a cluster: an address and the service, in a group.</summary>
public sealed class BoothResources(BoothInstance booth)
{
    private static readonly AgentId s_addressAgent = new(AgentStandard.Ocf, "heartbeat", "IPaddr2");
    private static readonly AgentId s_serviceAgent = new(AgentStandard.Ocf, "pacemaker", "booth-site");

    /// <summary>The id of the group.</summary>
    public string GroupId => $"booth-{booth.Instance}-group";

    /// <summary>Returns the resource that runs the instance, or null.</summary>
    public XElement? FindService(XDocument cib) => CibTree.Resources(cib).FirstOrDefault(resource =>
        resource.Effective().Type == s_serviceAgent.Type
        && resource.Effective().Parameter("config") == booth.Conf);

    /// <summary>Builds the members of the group with the operations that their agents advise.</summary>
    /// <exception cref="CommandFailure">The address is not valid, or the CIB has the instance already.</exception>
    public XElement[] BuildMembers(XDocument cib, string address, IdPool ids, HostFacts host, IReportReceiver receiver)
    {
        if (ValueRule.Address.Problem("ip", address) is { } problem) throw new CommandFailure(problem);
        if (FindService(cib) is { } present)
        {
            throw CommandFailure.Of(
                "booth-in-cluster-already",
                $"booth instance '{booth.Instance:instance}' is already the resource '{present.Id():resource}'");
        }

        return
        [
            Build($"booth-{booth.Instance}-ip", s_addressAgent, KeyValuePair.Create("ip", address)),
            Build($"booth-{booth.Instance}-service", s_serviceAgent, KeyValuePair.Create("config", booth.Conf)),
        ];

        XElement Build(string id, AgentId agent, KeyValuePair<string, string> parameter)
        {
            ids.TakeNamed(id, "resource name");
            var operations = AdvisedOperations.Complete([], host.Describe(agent), isMonitorOnly: false, receiver);
            var primitive = new XElement(
                "primitive",
                new XAttribute("id", id),
                new XAttribute("class", AgentId.StandardName(agent.Standard)),
                new XAttribute("type", agent.Type),
                new XAttribute("provider", agent.Provider));
            NvSetEditor.Set(primitive, "instance_attributes", [parameter], ids);
            var elements = operations.Select(operation => operation.Write(id, ids, isOfNewResource: true));
            primitive.Add(new XElement("operations", elements));
            return primitive;
        }
    }

    /// <summary>Adds the group to the cluster's configuration.</summary>
    /// <exception cref="CommandFailure">A check has refused the resources, or the CIB cannot be written.</exception>
    public void Create(OperationContext context, string address, IReportReceiver receiver)
    {
        var source = CibSource.Of(context);
        var host = new HostFacts(InstalledAgents.Open(context)) { TrustsPaths = true };
        source.Rewrite(original =>
        {
            var draft = new XDocument(original);
            AddGroup(draft, address, host, receiver);

            var findings = ConfigurationChecks.Check(original, draft, host, CheckPolicy.Strict);
            var errors = findings.Where(finding => finding.Severity == ReportSeverity.Error).ToList();
            foreach (var warning in findings.Except(errors)) receiver.Emit(warning);
            if (errors.Count > 0) throw new CommandFailure(errors);
            return draft;
        });
    }

    private void AddGroup(XDocument draft, string address, HostFacts host, IReportReceiver receiver)
    {
        var ids = new IdPool(draft);
        var members = BuildMembers(draft, address, ids, host, receiver);
        if (CibTree.FindResource(draft, GroupId) is { Name.LocalName: "group" } group)
        {
            group.Add(members);
            return;
        }

        ids.TakeNamed(GroupId, "group name");
        CibTree.Section(draft, "resources").Add(new XElement("group", new XAttribute("id", GroupId), members));
    }
}
