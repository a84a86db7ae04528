using Mainstay.Api;
using Mainstay.Cli.Api.Changes;
using Mainstay.Cli.Api.Views;

namespace Mainstay.Cli.Api;

/// <summary>The cluster of this host, by the API's code in this process: it needs neither a token nor the node agent.</summary>
internal sealed class OwnCluster(ToolContext context, Toolbox toolbox) : IApplyTarget
{
    private readonly ApiSession _session = new(context, toolbox, user: null, ApiScopes.All);

    /// <inheritdoc/>
    public (string? Name, IReadOnlyList<string> Nodes)? Members() =>
        _session.Paths.ReadConf() is { } conf ? (conf.ClusterName, [.. conf.NodeNames]) : null;

    /// <inheritdoc/>
    public ConfigurationExport Export(bool masksSecrets) => ExportedConfiguration.Of(_session, masksSecrets);

    /// <inheritdoc/>
    public ChangePreview Preview(ChangeRequest change) => new Prediction(_session, change).Make();

    /// <inheritdoc/>
    public TaskView Run(ChangeRequest change, Action ask)
    {
        var last = new TaskView();
        new ChangeRun(_session, change).Run(context, task =>
        {
            last = task;
            if (task.State == TaskStates.OnTrial) ask();
        });
        return last;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
    }
}
