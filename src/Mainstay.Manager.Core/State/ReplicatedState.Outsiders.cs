using System.Text.RegularExpressions;

namespace Mainstay.Manager.Core;

/// <content>
/// Attributes of hosts that are no nodes. Tools can set and query them. The CIB and the scheduler never see them, and a host that
/// joins begins without them, as every joining node does.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>A remote node gets its record without an exchange, so the list may still have its name.</summary>
    public IEnumerable<AttributeView> OutsiderAttributes =>
        (Data.OutsiderAttributes ?? []).Where(attribute => FindNode(attribute.Node) is null);

    /// <summary>An earlier release would drop the list from its snapshot, and the replicas would differ.</summary>
    private void SettleOutsiderAttributes(List<HelloCommand> hellos) =>
        Data.OutsiderAttributes = hellos.TrueForAll(hello => hello.Protocol >= HelloCommand.OutsiderProtocol)
            ? [.. OutsiderAttributes]
            : null;

    private RequestAnswer ChangeOutsider(AttributeCommand command)
    {
        var change = command.Change;

        // Access control lists judge a change by the CIB, which has no place for such a host.
        var isLimited = LimitedUser(command, _configuration) is not null;
        if (isLimited || Data.OutsiderAttributes is not { } kept || change is not { AllowsOutsider: true, Node: { } host })
        {
            return new Refused(AnswerCodes.NoSuch, Message.Of(
                "attribute-node-unknown", $"There is no node named '{change.Node:id}' in the cluster's state."));
        }

        // A dampening only delays writes to the CIB.
        if (change.DampeningUse == DampeningMode.Alone) return new Accepted();
        var selected = SelectOfOutsider(kept, change);
        if (selected.Count == 0 && change is { IsPattern: false, Value: not null })
        {
            if (kept.Count >= CoreLimits.OutsiderAttributesMax)
            {
                return new Refused(AnswerCodes.Error, Message.Of(
                    "attribute-outsiders-full",
                    $"'{host:id}' is no node, and such hosts already have {kept.Count:count} attributes: delete some."));
            }

            var first = Evaluate(change.Name, change.Value, old: null);
            kept.Add(new AttributeView(change.Name, host, first, change.IsPrivate, change.IsUtilization));
        }

        foreach (var attribute in selected)
        {
            kept.Remove(attribute);
            if (change.Value is { } value) kept.Add(attribute with { Value = Evaluate(attribute.Name, value, attribute.Value) });
        }

        return new Accepted();
    }

    private static List<AttributeView> SelectOfOutsider(List<AttributeView> kept, AttributeChange change)
    {
        var ofHost = kept.FindAll(attribute => attribute.Node.Equals(change.Node, StringComparison.OrdinalIgnoreCase));
        if (!change.IsPattern) return ofHost.FindAll(attribute => attribute.Name == change.Name);
        if (!IsValidPattern(change.Name)) return [];
        var pattern = new Regex(change.Name, RegexOptions.CultureInvariant | RegexOptions.NonBacktracking, PatternTimeout);
        return ofHost.FindAll(attribute => pattern.IsMatch(attribute.Name));
    }
}
