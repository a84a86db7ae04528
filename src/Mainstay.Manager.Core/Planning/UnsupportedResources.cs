using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Disables, in the scheduler's input, the resources that cannot run with a member of an earlier release
/// (<see cref="UnsupportedResource"/>). A guest node becomes an ordinary resource, and a bundle with a resource inside
/// stays stopped. Remote connections need no change, because their starts fail.
/// </summary>
internal static class UnsupportedResources
{
    /// <summary>Changes the scheduler's input.</summary>
    public static void Disable(XElement? resources)
    {
        foreach (var unsupported in UnsupportedResource.Find(resources))
        {
            if (unsupported.Kind == UnsupportedKind.GuestNode) unsupported.Cause.Remove();
            else if (unsupported.Kind == UnsupportedKind.BundledResource) Stop(unsupported.Cause.Parent!);
        }
    }

    private static void Stop(XElement bundle)
    {
        bundle.Elements("meta_attributes").Elements("nvpair").Where(pair => pair.Value("name") == "target-role").ToList()
            .ForEach(pair => pair.Remove());
        var id = $"{bundle.Id()}-unsupported";
        bundle.AddFirst(new XElement(
            "meta_attributes",
            new XAttribute("id", id),
            new XElement(
                "nvpair", new XAttribute("id", id + "-role"), new XAttribute("name", "target-role"), new XAttribute("value", "Stopped"))));
    }
}
