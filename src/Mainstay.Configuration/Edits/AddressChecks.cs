using System.Xml.Linq;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// Keeps the check of a group aimed at that group's address. A check of a former address fails on every node, and so stops
/// the service.
/// </summary>
public static class AddressChecks
{
    private const string Target = "connect_to";

    /// <summary>The IP address of a resource of <c>ocf:mainstay:Address</c>; null for any other resource.</summary>
    public static string? AddressOf(XElement resource) =>
        IsOfAgent(resource, "Address") ? EffectiveResource.Of(resource).Parameter("ip")?.Split('/')[0] : null;

    /// <summary>Whether a resource asks a server for an answer.</summary>
    public static bool IsCheck(XElement resource) =>
        IsOfAgent(resource, "HttpCheck") || IsOfAgent(resource, "PortCheck") || IsOfAgent(resource, "CommandCheck");

    /// <summary>Lets the checks beside an address follow its change.</summary>
    public static void Follow(ICibDraft draft, XElement address, string before)
    {
        if (AddressOf(address) is not { } after || after == before || address.Parent?.Name != "group") return;
        foreach (var check in address.Parent.Elements().Where(member => TargetOf(member) == before))
        {
            NvSetEditor.Set(check, EffectiveResource.ParameterSet, [new(Target, after)], draft.Ids);

            // The check connects to an address in its URL, whatever its target is.
            if (EffectiveResource.Of(check).Parameter("url") is { } url && url.Contains($"//{Literal(before)}", StringComparison.Ordinal))
            {
                NvSetEditor.Set(check, EffectiveResource.ParameterSet, [new("url", WithHost(url, before, after))], draft.Ids);
            }

            draft.Emit(Report.Info("check-follows-address", $"The check '{check.Id():id}' now connects to {after:address}"));
        }
    }

    /// <summary>Warns of each check that connects to none of the addresses of its group.</summary>
    public static IEnumerable<Report> FindStrays(XDocument cib) =>
        from top in cib.Root!.Elements("configuration").Elements("resources").Elements("group")
        let addresses = top.Elements().Select(AddressOf).OfType<string>().ToList()
        where addresses.Count > 0
        from check in top.Elements()
        let target = TargetOf(check)
        where target is not null && !addresses.Contains(target)
        select Report.Warning(
            "check-misses-address",
            $"the check '{check.Id():id}' connects to {target:target}, but its service has the address {addresses[0]:address}. "
            + $"If the check fails, it stops the service: correct its parameters connect_to and url");

    private static string Literal(string address) => address.Contains(':', StringComparison.Ordinal) ? $"[{address}]" : address;

    /// <summary>Replaces the host of a URL if it is the old address, and keeps the rest as it was written.</summary>
    public static string WithHost(string url, string before, string after)
    {
        var start = url.IndexOf("//", StringComparison.Ordinal) + "//".Length;
        var length = url.AsSpan(start).IndexOfAny("/?#") is >= 0 and var end ? end : url.Length - start;
        var authority = url.Substring(start, length);
        var host = Literal(before);
        var isOld = authority == host || authority.StartsWith($"{host}:", StringComparison.Ordinal);
        return isOld ? $"{url[..start]}{Literal(after)}{url[(start + host.Length)..]}" : url;
    }

    private static string? TargetOf(XElement resource) =>
        IsCheck(resource) ? EffectiveResource.Of(resource).Parameter(Target) : null;

    private static bool IsOfAgent(XElement resource, string type) =>
        resource.Text("provider") == "mainstay" && resource.Text("type") == type;
}
