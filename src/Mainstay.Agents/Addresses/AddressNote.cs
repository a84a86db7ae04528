using System.Net;
using Mainstay.Agents.BuiltIn;

namespace Mainstay.Agents.Addresses;

/// <summary>
/// A file in the run directory that says which address a resource has added, as <c>ADDRESS INTERFACE-INDEX</c>. That address is the
/// resource's, whatever becomes of the ring or of the interface's name. Addresses of release 0.3.0 have no such file.
/// </summary>
internal sealed class AddressNote(BuiltInCall call)
{
    private readonly string _path = Path.Combine(call.Runtime.Options.StateDirectory, $"Address-{call.ResourceId.Replace('/', '_')}.state");

    /// <summary>The interface to which the resource has added an address, or null if it has not added that address.</summary>
    public int? ReadLinkOf(IPAddress address)
    {
        var text = "";
        if (File.Exists(_path)) Try(() => text = File.ReadAllText(_path));
        if (text.Split(' ') is not [var noted, var link] || noted != address.ToString()) return null;
        return int.TryParse(link, out var index) ? index : null;
    }

    public void Write(HostAddress address) => Try(() =>
    {
        Directory.CreateDirectory(call.Runtime.Options.StateDirectory);
        File.WriteAllText(_path, $"{address.Address} {address.LinkIndex}\n");
    });

    public void Delete()
    {
        if (File.Exists(_path)) Try(() => File.Delete(_path));
    }

    /// <summary>A full run directory must not fail the resource.</summary>
    private void Try(Action access)
    {
        try
        {
            access();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException && !Shortage.Is(error))
        {
            call.Runtime.Log(AgentLogLevel.Warning, call.ResourceId, $"{_path} cannot be used: {error.Message}");
        }
    }
}
