using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Interruptions;

/// <summary>Gives the commands of a case. A change that fails is repeated through another member until it is acknowledged.</summary>
internal sealed class SceneAdministrator(SceneCluster stage)
{
    private const int RetryMs = 1000;
    private const string OfService = "service";
    private const string OfWindow = "window";

    private readonly SimCluster _cluster = stage.Cluster;

    /// <summary>The newest change of each subject that has not been acknowledged.</summary>
    private readonly Dictionary<string, Func<SimNode, CibChange>> _open = new(StringComparer.Ordinal);
    private bool _isWindowOpen;

    /// <summary>The host that a refresh has named; null if none has.</summary>
    public string? RefreshedHost { get; private set; }

    public bool HasDeleted { get; private set; }

    /// <summary>Whether the service was deleted in a window, so that it may be meant to run on.</summary>
    public bool HasDeletedInWindow { get; private set; }

    /// <summary>All changes have been acknowledged.</summary>
    public bool IsContent => _open.Count == 0;

    public void SetTargetRole(string role) => ChangeService(Modify("resources", ServiceMeta("target-role", role)));

    public void Prefer(string host, int score) => ChangeService(Modify("constraints", stage.Preference(host, score)));

    /// <summary>Deletes the service and its constraints in one change, as the tools do.</summary>
    public void Delete()
    {
        _cluster.Notify(static checker => checker.InterruptionOrdered(SceneCluster.Service));
        HasDeleted = true;
        HasDeletedInWindow = _isWindowOpen;
        Change(OfService, via =>
        {
            var configuration = new XElement(via.Core.State!.Configuration.Root.Element("configuration")!);
            configuration.Descendants().Where(element => element.Attributes().Any(attribute => attribute.Value == stage.Top)).Remove();
            return new CibChange { Operation = "replace", Scope = "configuration", Xml = configuration.ToString(), Client = "sim" };
        });
    }

    /// <summary>Opens or closes the window of a maintenance or of an unmanaged service.</summary>
    public void SetWindow(Interruption window, bool isOpen)
    {
        _isWindowOpen = isOpen;
        if (window.Kind == InterruptionKind.Unmanage)
        {
            if (!HasDeleted) Change(OfWindow, _ => Modify("resources", ServiceMeta("is-managed", isOpen ? "false" : "true")));
            return;
        }

        if (isOpen) _cluster.Notify(static checker => checker.MaintenanceOrdered());
        var change = Maintenance(window.Host is null ? null : stage.Host(window.Host), isOpen ? "true" : "false");
        Change(OfWindow, _ => change);
    }

    /// <summary>Cleans up or refreshes all resources on one host, or on all.</summary>
    public void CleanUp(string? host, bool isRefresh)
    {
        if (FindMember() is not { } via) return;
        if (isRefresh) RefreshedHost = host ?? RefreshedHost;
        _cluster.Note($"{(isRefresh ? "REFRESH" : "CLEAN UP")} {host ?? "all"} through {via.Name}");
        via.Ask(id => new CleanUp(id, Resource: null, host, Operation: null, IntervalMs: null, isRefresh), static _ => { });
        stage.Ring.Flush(via);
    }

    private static CibChange Modify(string scope, string xml) =>
        new() { Operation = "modify", Scope = scope, AllowCreate = true, Client = "sim", Xml = xml };

    private static string Pair(string owner, string name, string value) =>
        $"<nvpair id=\"{owner}-{name}\" name=\"{name}\" value=\"{value}\"/>";

    private static string Meta(string tag, string id, string name, string value) =>
        $"<{tag} id=\"{id}\"><meta_attributes id=\"{id}-meta\">{Pair(id, name, value)}</meta_attributes></{tag}>";

    private static CibChange Maintenance(SimHost? host, string value)
    {
        const string options = "cib-bootstrap-options";
        if (host is null)
        {
            return Modify(
                "crm_config", $"<cluster_property_set id=\"{options}\">{Pair(options, "maintenance-mode", value)}</cluster_property_set>");
        }

        if (host is SimRemoteHost remote)
        {
            return Modify("resources", Meta("primitive", remote.Machine ?? remote.Name, "maintenance", value));
        }

        var attributes = $"<instance_attributes id=\"{host.Name}-own\">{Pair(host.Name, "maintenance", value)}</instance_attributes>";
        return Modify("nodes", FormattableString.Invariant($"<node id=\"{host.Id}\">{attributes}</node>"));
    }

    private string ServiceMeta(string name, string value) => Meta(stage.IsPromotable ? "clone" : "primitive", stage.Top, name, value);

    private void ChangeService(CibChange change)
    {
        if (!HasDeleted) Change(OfService, _ => change);
    }

    private void Change(string subject, Func<SimNode, CibChange> make)
    {
        _open[subject] = make;
        Send(subject, make);
    }

    private void Send(string subject, Func<SimNode, CibChange> make)
    {
        if (_open.GetValueOrDefault(subject) != make) return;
        if (FindMember() is not { } via)
        {
            _cluster.At(RetryMs, () => Send(subject, make));
            return;
        }

        var change = make(via);
        var run = via.Run;
        var isAnswered = false;
        _cluster.Note($"CHANGE through {via.Name}: {(change.Operation == "replace" ? "delete the service" : change.Xml)}");
        via.Ask(id => new ChangeCib(id, change, IsDryRun: false), TakeAnswer);
        stage.Ring.Flush(via);
        _cluster.At(RetryMs, Review);

        void TakeAnswer(RequestAnswer answer)
        {
            isAnswered = true;
            if (answer is CibChanged && _open.GetValueOrDefault(subject) == make) _open.Remove(subject);
            if (answer is Refused { Code: not (AnswerCodes.Disconnected or AnswerCodes.NoQuorum or AnswerCodes.InputOutput) } refused)
            {
                _cluster.Violate("CIB-0", $"a change of the {subject} is refused: {refused.Message}");
            }
        }

        void Review()
        {
            if (!isAnswered && via.IsRunning && via.Run == run) _cluster.At(RetryMs, Review);
            else Send(subject, make);
        }
    }

    /// <summary>The last member sends the fewest messages of its own, which would come before the request.</summary>
    private SimNode? FindMember() =>
        _cluster.Nodes.FindLast(node => node.IsInGroup && node.Core.Mode == ReplicaMode.Member && _cluster.Ring.IsQuorate(node));
}
