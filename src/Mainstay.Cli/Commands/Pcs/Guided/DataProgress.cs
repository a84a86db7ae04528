using Mainstay.Api;
using Mainstay.Cli.Commands.Pcs.Databases;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Protection;

namespace Mainstay.Cli.Commands.Pcs.Guided;

/// <summary>Shows the work of <c>protect --data</c> with the bar of databases and volumes.</summary>
internal sealed class DataProgress(ToolContext context) : IDataProgress, IDisposable
{
    private CopyProgress _bar = new(context);

    public void Show(string folder, int percent) => _bar.Show(folder, $"copying {DatabaseText.Bar(Math.Clamp(percent, 0, 100))}");

    public void Show(VolumeView view) => _bar.Show(view);

    public void End()
    {
        _bar.Dispose();
        _bar = new CopyProgress(context);
    }

    public void Dispose() => _bar.Dispose();
}
