using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Api.Views;
using Mainstay.Operations.Changes;
using Mainstay.Operations.History;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary>The cluster of this host. The API's code runs in this process, without a token or the node agent.</summary>
internal sealed class OwnCluster(ToolContext context, Toolbox toolbox) : IHistorySource
{
    private readonly ApiSession _session = new(context, new ChangeCommands(toolbox), user: null, ApiScopes.All);

    /// <inheritdoc/>
    public (string? Name, IReadOnlyList<string> Nodes)? Members() =>
        _session.Paths.ReadConf() is { } conf ? (conf.ClusterName, [.. conf.NodeNames]) : null;

    /// <inheritdoc/>
    public ConfigurationExport Export(bool masksSecrets) => ExportedConfiguration.Of(_session, masksSecrets);

    /// <inheritdoc/>
    public ChangePreview Preview(ChangeRequest change) => ChangePrediction.Make(_session, change);

    /// <summary>What a step would do that a command has parsed and checked.</summary>
    public ChangePreview Preview(StepRequest step) => ChangePrediction.Make(_session, new ChangeRequest { CompareSafety = true }, step);

    /// <inheritdoc/>
    public TaskView Run(ChangeRequest change, Action ask)
    {
        var last = new TaskView();
        new ChangeRun(_session, change with { WaitAfterKeep = true }).Run(context, task =>
        {
            last = task;
            if (task.State == TaskStates.OnTrial) ask();
        });
        return last;
    }

    /// <inheritdoc/>
    public IReadOnlyList<RevisionView> Revisions(string? limit) => RevisionViews.List(_session, limit);

    /// <inheritdoc/>
    public RevisionView Revision(string name) => RevisionViews.One(_session, name);

    /// <inheritdoc/>
    public IncidentList Incidents(string? from, string? to) => RecordedIncidents.Read(_session, from, to);

    /// <inheritdoc/>
    public IReadOnlyList<string> Nodes() => [.. MemberViews.AllNodes(_session)];

    /// <inheritdoc/>
    public IReadOnlyList<string> Family(string resource) => _session.Stored is { } cib && CibTree.FindResource(cib.Xml, resource) is { } top
        ? [.. top.DescendantsAndSelf().Where(CibTree.IsResource).Select(CibTree.Id)]
        : [];

    /// <inheritdoc/>
    public ClusterLog Log(string node, LogSearch search)
    {
        var log = MemberViews.Logs(_session, search, node);

        // The copy on the disk can be read while the manager is down or hangs.
        var mask = new SecretMask();
        if (_session.Stored is { } cib) mask.Learn(cib.Xml);
        var lines = log.Lines.Select(line => line with { Text = mask.Apply(line.Text), Body = mask.Apply(LogCall.BodyOf(line)) });
        return log with { Lines = [.. lines] };
    }

    /// <inheritdoc/>
    public void Dispose()
    {
    }
}
