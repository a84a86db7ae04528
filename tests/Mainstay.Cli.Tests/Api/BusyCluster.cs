using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Operations.Changes;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Tests.Api;

/// <summary>
/// The console's file as a cluster on which others work too. Like the manager, it refuses a write that is based on an
/// older version.
/// </summary>
internal sealed class BusyCluster(ApiConsole api) : CibSource, IRunningCluster, IRevisionStore
{
    /// <summary>Commands of others. One of them runs just before each write.</summary>
    public Queue<string> Interruptions { get; } = [];

    /// <summary>The configurations that were written.</summary>
    public List<XDocument> Writes { get; } = [];

    /// <summary>A command of somebody else that runs while a change waits for the cluster.</summary>
    public string? DuringWait { get; init; }

    /// <summary>Whether the cluster fails to carry out its plan.</summary>
    public bool IsStuck { get; set; }

    /// <summary>An operation that fails, as <c>RESOURCE_TASK_INTERVAL@NODE=RESULT</c>.</summary>
    public string? Failing { get; init; }

    /// <summary>Whether the connection ends after a write is stored.</summary>
    public bool LosesAnswers { get; init; }

    /// <summary>The fork that the manager reports.</summary>
    public ConfigurationFork? Fork { get; set; }

    public override string FilePath => api.CibPath;

    public override XDocument Read() => XDocument.Load(api.CibPath);

    public override CibLoad Load() => CibLoad.OfFile(api.CibPath);

    public override void Write(XDocument original, XDocument changed)
    {
        if (Interruptions.TryDequeue(out var command)) OnFile(() => api.Do(command.Split(' ')));
        var epoch = (long)Read().Root!.Attribute("epoch")!;
        if (epoch != (long)original.Root!.Attribute("epoch")!)
        {
            throw new CommandFailure(Report.Error("overtaken", "The configuration has changed meanwhile"), exitCode: 103);
        }

        var written = Read();
        written.Root!.Element("configuration")!.ReplaceWith(changed.Root!.Element("configuration"));
        written.Root.SetAttributeValue("epoch", epoch + 1);
        written.Root.SetAttributeValue("num_updates", 0);
        written.Save(api.CibPath);
        Writes.Add(written);
        if (LosesAnswers) throw new CommandFailure(Report.Error("gone", "The manager has ended"), NativeExit.Disconnected);
    }

    public IReadOnlyList<CibRevision> ListRevisions() =>
    [
        .. Writes.Select((cib, index) => new CibRevision(index, $"{CibVersion.Of(cib.Root!)}", 0, "", "", ""))
            .Select(file => file with { IsDropped = file.Number > Fork?.CommonNumber && file.Number <= Fork?.LastNumber })
            .Reverse(),
    ];

    public XDocument ReadRevision(long number) => new(Writes[(int)number]);

    public IReadOnlyList<ConfigurationFork> ListForks() => Fork is null ? [] : [Fork];

    public void SettleFork(string name) => Fork = Fork! with { IsSettled = name == Fork.Name };

    public void WaitUntilIdle()
    {
        if (!IsStuck) OnFile(() => api.Settle(Failing is null ? [] : ["--op-fail", Failing]));
        if (DuringWait is not null) OnFile(() => api.Do(DuringWait.Split(' ')));
    }

    private void OnFile(Action action)
    {
        api.Cluster = null;
        action();
        api.Cluster = this;
    }

    protected override CibResult Change(CibDocument document, CibRequest request, string? user) =>
        throw new NotSupportedException();
}
