using Mainstay.Api;

namespace Mainstay.Operations.Protection;

/// <summary>Shows how far the data of a service has come.</summary>
public interface IDataProgress
{
    /// <summary>Shows a pass of the copy into the volume.</summary>
    void Show(string folder, int percent);

    /// <summary>Shows the resync of the volume, if there is one.</summary>
    void Show(VolumeView view);

    /// <summary>Makes room for other output.</summary>
    void End();
}
