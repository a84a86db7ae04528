using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts;

/// <summary>Says who has stopped the cluster on this host. The note lies in the run folder, so a boot removes it.</summary>
public sealed class StopNote(HostPaths paths)
{
    /// <summary>The environment variable that names the caller for whom a command runs.</summary>
    public const string CallerVariable = "MAINSTAY_CALLER";

    private readonly string _file = Path.Combine(paths.RunDir, "stopped.json");

    /// <summary>The note; null if there is none, or if it cannot be read.</summary>
    public OrderlyStop? Read()
    {
        try
        {
            var note = HostFile.ReadJson(_file);
            return note.TextAt("user") is { } user ? new OrderlyStop(user, note.NumberAt("time")) : null;
        }
        catch (HostException)
        {
            return null;
        }
    }

    /// <summary>Writes the note; null removes it.</summary>
    internal void Write(OrderlyStop? stop)
    {
        try
        {
            if (stop is null) HostFile.Delete(_file);
            else HostFile.Write(_file, new JsonObject { ["user"] = stop.User, ["time"] = stop.Time }.ToJsonString(), HostFile.Open);
        }
        catch (HostException)
        {
            // The note only informs. Its failure must not fail a start or a stop.
        }
    }
}
