using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Volumes;

namespace Mainstay.Cli.Commands.Pcs.Databases;

/// <summary>Shows how far the standbys are. A terminal gets one line with a bar, and any other reader a line for each change.</summary>
internal sealed class CopyProgress(ToolContext context) : IDisposable
{
    private const string ClearLine = "\r\e[K";

    private string _shown = "";
    private VolumeCopyView? _shownCopy;

    public void Show(DatabaseView view)
    {
        if (view.Copies.Where(DatabaseWait.IsBusy).MaxBy(copy => copy.Percent) is not { } copy) return;
        Show(copy.Node, DatabaseText.Describe(copy with { Problem = null }));
    }

    public void Show(VolumeView view)
    {
        if (view.Copies.FirstOrDefault(VolumeWait.IsBusy) is not { } copy) return;

        // A figure is missing for a moment at each end of a resync, and an estimate alone is not worth a line.
        var isSameWork = _shownCopy?.Node == copy.Node && _shownCopy.IsVerifying == copy.IsVerifying;
        if (isSameWork && (copy.Percent is null || (copy.Percent == _shownCopy!.Percent && !context.Terminal.IsInteractive))) return;
        _shownCopy = copy;
        Show(copy.Node, VolumeText.Describe(copy with { Problem = null }));
    }

    public void Show(string node, string state)
    {
        var report = Report.Info("database-progress", $"{node:node}: {state:state}");
        if (report.Text == _shown) return;
        _shown = report.Text;
        if (context.Terminal.IsInteractive) Draw(_shown);
        else context.Emit(report);
    }

    public void Dispose()
    {
        if (context.Terminal.IsInteractive && _shown.Length > 0) Draw("");
    }

    private void Draw(string text)
    {
        context.Out.Write(ClearLine + text);
        context.Out.Flush();
    }
}
