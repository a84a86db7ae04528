using System.Xml.Linq;
using CibBoolean = Mainstay.Cib.CibBoolean;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Configuration.Checks;

/// <summary>Finds the addresses and units that a configuration claims more than once, which no agent's meta-data can show.</summary>
public static class ClaimChecks
{
    /// <summary>The findings. The argument <c>id</c> names the resource.</summary>
    /// <param name="resources">The section of the resources.</param>
    public static IEnumerable<Report> Check(XElement? resources)
    {
        var firsts = new Dictionary<string, EffectiveResource>(StringComparer.Ordinal);
        foreach (var primitive in EffectiveResource.Primitives(resources))
        {
            if (ClaimOf(primitive) is not { } claim) continue;
            if (IsAddress(primitive) && IsOnSeveralNodes(primitive)) yield return Cloned(primitive, claim);
            if (IsOnLoopback(primitive) || firsts.TryAdd(claim, primitive)) continue;

            // The agent's own meta-data make the address unique among its resources.
            var first = firsts[claim];
            if (IsAddress(primitive) && first.Type == primitive.Type) continue;
            if (IsAddress(primitive) && !IsDisabled(first) && !IsDisabled(primitive))
            {
                yield return Report.Error(
                    "address-claimed-twice",
                    $"'{first.Id:other}' and '{primitive.Id:id}' both manage {claim:claim}, so two nodes can have that address: "
                    + $"give one of them another address");
                continue;
            }

            yield return Report.Warning(
                "claimed-twice",
                $"'{first.Id:other}' and '{primitive.Id:id}' both manage {claim:claim}, so it can run twice, and the stop or "
                + $"deletion of one ends it for the other: delete one of them in maintenance mode, and refresh before you end that");
        }
    }

    /// <summary>Refuses each new address that the ring needs. Only new ones are looked at, because that may ask a name server.</summary>
    internal static IEnumerable<Report> CheckNew(XElement? before, XElement? resources, HostFacts host)
    {
        var known = EffectiveResource.Primitives(before).Where(IsAddress).Select(ClaimOf).ToHashSet(StringComparer.Ordinal);
        foreach (var primitive in EffectiveResource.Primitives(resources).Where(IsAddress))
        {
            if (ClaimOf(primitive) is not { } address || known.Contains(address) || host.RingOwnerOf(address) is not { } owner) continue;
            yield return Report.Error(
                "address-of-node",
                $"{primitive.Id:id}: {address:address} is the own address of {owner:node}, which a stop or a move would cut off: "
                + $"choose a free address");
        }
    }

    /// <summary>The servers behind a load balancer have its address on their loopback devices.</summary>
    private static bool IsOnLoopback(EffectiveResource primitive) => IsAddress(primitive) && primitive.Parameter("nic") == "lo";

    private static bool IsDisabled(EffectiveResource primitive) =>
        string.Equals(primitive.Meta("target-role"), "Stopped", StringComparison.OrdinalIgnoreCase);

    private static bool IsAddress(EffectiveResource primitive) =>
        (primitive.Provider, primitive.Type) is ("mainstay", "Address") or ("heartbeat", "IPaddr2" or "IPaddr");

    private static string? ClaimOf(EffectiveResource primitive)
    {
        // Each bundle has a file system and a network of its own.
        if (primitive.Element.Parent?.Name == "bundle") return null;
        if (IsAddress(primitive)) return primitive.Parameter("ip")?.Split('/')[0];
        if (primitive is not { Class: "systemd" or "service", Type: { } unit }) return null;

        // A dot alone is no suffix, as in php8.2-fpm.
        var hasSuffix = Path.GetExtension(unit) is ".service" or ".socket" or ".mount" or ".timer" or ".path";
        return hasSuffix ? unit : $"{unit}.service";
    }

    /// <summary>Several nodes may have an address on their loopback devices, and IPaddr2 can give each instance its own.</summary>
    private static bool IsOnSeveralNodes(EffectiveResource address)
    {
        if (address.Element.Ancestors("clone").FirstOrDefault() is not { } element) return false;
        var clone = EffectiveResource.Of(element);
        if (clone.Meta("clone-max") == "1" || CibBoolean.IsTrue(clone.Meta("globally-unique"))) return false;
        return !IsOnLoopback(address) && !CibBoolean.IsTrue(address.Parameter("lvs_support"));
    }

    private static Report Cloned(EffectiveResource primitive, string address) => primitive.Provider == "mainstay"
        ? Report.Error(
            "service-address-cloned",
            $"the clone puts {address:address} on several nodes at once: take '{primitive.Id:id}' out of the clone")
        : Report.Warning(
            "address-cloned",
            $"the clone puts {address:address} on several nodes at once: take '{primitive.Id:id}' out of the clone");
}
