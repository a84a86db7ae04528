using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>
/// Keeps a caller without the scope <c>configure</c> from weakening the fencing. It judges what a write does, because
/// commands for resources also reach fence devices, directly or through a group, a clone or a tag. The context of such
/// a caller has it among its stand-ins.
/// </summary>
public sealed class FencingRights(TimeProvider clock)
{
    /// <summary>Refuses the restart of a resource with a fence device, because a restart disables or bans it.</summary>
    public static void CheckRestart(OperationContext context, XElement resource)
    {
        if (context.StandIn<FencingRights>() is null) return;
        var device = resource.DescendantsAndSelf("primitive").FirstOrDefault(part => part.Effective().IsFenceDevice);
        if (device is not null) throw Refusal(CibTree.Id(device));
    }

    /// <summary>Refuses a write that changes, bans or disables a fence device, or leaves a node without one.</summary>
    public void Check(XDocument before, XDocument after)
    {
        var touched = ChangedOrBanned(before, after).Concat(Withdrawn(before, after));
        if (touched.FirstOrDefault() is { } device) throw Refusal(device);
        if (FencingLoss.Of(before, after, clock.GetUtcNow()) is null) return;
        throw Refusal(Message.Of("change-of-fencing-means", "a change after which a node cannot be fenced"));
    }

    private static CommandFailure Refusal(string device) =>
        Refusal(Message.Of("change-of-fence-device", $"changing, stopping or banning the fence device '{device:id}'"));

    private static CommandFailure Refusal(Message what) =>
        new(new Report(ReportSeverity.Error, ApiScopes.Missing(ApiScopes.Configure, what).Detail!));

    // A ban counts even if it has no effect yet, as on a disabled device.
    private static IEnumerable<string> ChangedOrBanned(XDocument before, XDocument after)
    {
        var banned = Bans(after).Except<XElement>(Bans(before), XNode.EqualityComparer)
            .Select(ban => ban.Text("rsc"))
            .ToHashSet(StringComparer.Ordinal);
        var planned = Devices(after).ToLookup(CibTree.Id, StringComparer.Ordinal);
        return
            from device in Devices(before)
            where !planned[CibTree.Id(device)].Any(later => IsSameOrReleased(device, later))
                || banned.Overlaps(device.AncestorsAndSelf().Select(CibTree.Id))
            select CibTree.Id(device);
    }

    // To enable a device, or to manage it again, does not weaken the fencing.
    private static bool IsSameOrReleased(XElement device, XElement later) =>
        XNode.DeepEquals(WithoutSwitches(device), WithoutSwitches(later))
        && !SwitchesOf(later).Where(IsHold).Except<XElement>(SwitchesOf(device), XNode.EqualityComparer).Any();

    private static IEnumerable<XElement> SwitchesOf(XElement device) =>
        device.Elements("meta_attributes").Elements("nvpair").Where(pair => pair.Text("name") is "target-role" or "is-managed");

    private static bool IsHold(XElement pair) => pair.Text("value") is not ("Started" or "true");

    private static XElement WithoutSwitches(XElement device)
    {
        var copy = new XElement(device);
        SwitchesOf(copy).Remove();
        copy.Elements("meta_attributes").Where(set => !set.HasElements && set.Attribute("id-ref") is null).Remove();
        return new XElement(copy.Name, copy.Attributes(), copy.Elements());
    }

    private static IEnumerable<XElement> Devices(XDocument cib) =>
        from primitive in EffectiveResource.Primitives(CibTree.FindSection(cib, "resources"))
        where primitive.IsFenceDevice
        select primitive.Element;

    private static IEnumerable<XElement> Bans(XDocument cib) =>
        from location in CibTree.Configuration(cib).Elements("constraints").Elements("rsc_location")
        where location.DescendantsAndSelf().Attributes("score").Any(score => Score.Parse(score.Value) < Score.Zero)
        select location;

    private IEnumerable<string> Withdrawn(XDocument before, XDocument after)
    {
        // An administrator's rule may keep a device from nodes in standby. That must not forbid the standby.
        if (IsSame("resources") && IsSame("constraints")) return [];
        var now = clock.GetUtcNow();
        var present = new DeviceUse(FencingLoss.WithoutOperations(before), now);
        var planned = new DeviceUse(FencingLoss.WithoutOperations(after), now);
        return present.Members.SelectMany(
            member => present.DevicesOf(member).Except(planned.DevicesOf(member), StringComparer.Ordinal));

        bool IsSame(string section) =>
            XNode.DeepEquals(CibTree.FindSection(before, section), CibTree.FindSection(after, section));
    }
}
