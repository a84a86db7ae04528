using System.Globalization;
using System.Text.RegularExpressions;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>Transient node attributes (spec/manager.md section 14).</content>
internal sealed partial class ReplicatedState
{
    private static readonly TimeSpan PatternTimeout = TimeSpan.FromMilliseconds(250);

    /// <summary>The attributes that the current command has written to the CIB.</summary>
    private readonly List<AttributeWritten> _written = [];

    /// <summary>
    /// Whether a pattern can be used. The node that receives a request checks this, so that every member accepts it.
    /// </summary>
    public static bool IsValidPattern(string pattern)
    {
        try
        {
            _ = new Regex(pattern, RegexOptions.CultureInvariant | RegexOptions.NonBacktracking, PatternTimeout);
            return true;
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            return false;
        }
    }

    private void ApplyAttribute(AttributeCommand command, List<Effect> effects)
    {
        var change = command.Change;
        if (FindRefusal(command) is { } refusal)
        {
            Answer(command.Request, refusal, effects);
            return;
        }

        var isSeen = SeenByPattern(command);
        List<NodeRecord> nodes = !change.AllNodes && FindRemote(change.Node) is { } remote
            ? [remote]
            : [.. Data.Nodes.Values.Where(node => IsMeant(node, change))];
        if (nodes.Count == 0 && !change.AllNodes)
        {
            Answer(command.Request, ChangeOutsider(command), effects);
            return;
        }

        if (change.DampeningUse == DampeningMode.Alone && !change.IsPattern && !IsKnown(change.Name))
        {
            var refused = new Refused(AnswerCodes.Configuration, Message.Of(
                "dampening-attribute-unknown",
                $"There is no attribute '{change.Name:id}' whose dampening could change."));
            Answer(command.Request, refused, effects);
            return;
        }

        foreach (var name in nodes.SelectMany(node => SelectNames(node, change, isSeen)).Distinct(StringComparer.Ordinal).ToList())
        {
            var isWanted = change.DampeningUse != DampeningMode.WhereNew || !IsKnown(name);
            if (command.DampeningMs is { } delay && isWanted) SetDelay(name, delay);
        }

        if (change.DampeningUse != DampeningMode.Alone)
        {
            foreach (var node in nodes)
            {
                foreach (var name in SelectNames(node, change, isSeen))
                {
                    SetAttribute(node, name, change.Value, change.IsPrivate, effects, change.IsUtilization);
                }
            }
        }

        Answer(command.Request, new Accepted(), effects);
    }

    private static bool IsMeant(NodeRecord node, AttributeChange change) => change.AllNodes
        ? node.IsMember && (change.IsPattern || change.Value is not null || node.Attributes.ContainsKey(change.Name))
        : string.Equals(node.Name, change.Node, StringComparison.OrdinalIgnoreCase);

    private static List<string> SelectNames(NodeRecord node, AttributeChange change, Func<NodeRecord, string, bool> isSeen)
    {
        if (!change.IsPattern) return [change.Name];
        if (!IsValidPattern(change.Name)) return [];
        var pattern = new Regex(change.Name, RegexOptions.CultureInvariant | RegexOptions.NonBacktracking, PatternTimeout);
        return [.. node.Attributes.Keys.Where(name => pattern.IsMatch(name) && isSeen(node, name))];
    }

    private bool IsKnown(string name) =>
        Data.Dampenings.ContainsKey(name) || Data.Nodes.Values.Any(node => node.Attributes.ContainsKey(name));

    /// <summary>
    /// Finds the attribute on any member, because a name has the same kind on all members. Remote nodes are skipped,
    /// because they could otherwise make a name such as <c>shutdown</c> private for all.
    /// </summary>
    private NodeAttribute? FindAttribute(string name)
    {
        foreach (var node in Data.Nodes.Values)
        {
            if (node.Remote is null && node.Attributes.TryGetValue(name, out var attribute)) return attribute;
        }

        return null;
    }

    private void SetAttribute(
        NodeRecord node, string name, string? value, bool isPrivate, List<Effect>? effects, bool isUtilization = false)
    {
        node.KeptScores?.Remove(name);
        var present = node.Attributes.GetValueOrDefault(name);
        var old = present?.Value;
        var wanted = value is null ? null : Evaluate(name, value, old);
        if (string.Equals(old, wanted, StringComparison.OrdinalIgnoreCase)) return;
        var kind = present ?? FindAttribute(name) ?? new NodeAttribute("", isPrivate, isUtilization);
        if (wanted is null)
        {
            node.Attributes.Remove(name);
        }
        else
        {
            node.Attributes[name] = kind with { Value = wanted };
        }

        effects?.Add(new Noted(TraceTopic.Attribute, SettingText(node, name, old, wanted), node.Name, name));
        if (kind.IsPrivate) return;
        if (name == "shutdown" && node.IsShuttingDown) DoubtMigrationsTo(node);
        if (name == "maintenance" && CibBoolean.IsTrue(old)) DoubtTakenBack((_, host) => host == node);
        if (Data.Dampenings.TryGetValue(name, out var dampening))
        {
            dampening.Shown.TryAdd(node.Id, present);
            dampening.ChangedAt = Data.Position;
            return;
        }

        _written.Add(new AttributeWritten(node.Id, node.Name, name, wanted));
        StatusChanged();
        Trigger();
    }

    /// <summary>Changes the dampening of an attribute, and writes its pending changes at once.</summary>
    private void SetDelay(string name, long delayMs)
    {
        var dampening = Data.Dampenings.GetValueOrDefault(name);
        if ((dampening?.DelayMs ?? 0) == delayMs) return;
        if (dampening is not null) Write(dampening, name);
        if (delayMs > 0) Data.Dampenings[name] = new Dampening { DelayMs = delayMs };
        else Data.Dampenings.Remove(name);
    }

    private void ApplyWrite(WriteAttributesCommand command, List<Effect> effects)
    {
        foreach (var (name, dampening) in Data.Dampenings)
        {
            if (command.Name is null || (command.Name == name && command.ChangedAt == dampening.ChangedAt)) Write(dampening, name);
        }

        Answer(command.Request, new Accepted(), effects);
    }

    /// <summary>From now on the CIB shows the present values of all nodes.</summary>
    private void Write(Dampening dampening, string name)
    {
        var isChanged = false;
        foreach (var (id, shown) in dampening.Shown)
        {
            if (!Data.Nodes.TryGetValue(id, out var node)) continue;
            var value = node.Attributes.GetValueOrDefault(name);
            isChanged |= value != shown;
            _written.Add(new AttributeWritten(id, node.Name, name, value?.Value));
        }

        dampening.Shown.Clear();
        dampening.ChangedAt = 0;
        if (!isChanged) return;
        StatusChanged();
        Trigger();
    }

    /// <summary>Transient attributes end with the node's membership, in the CIB too.</summary>
    private void ForgetAttributes(NodeRecord node)
    {
        node.Attributes.Clear();
        node.KeptScores = null;
        foreach (var dampening in Data.Dampenings.Values) dampening.Shown.Remove(node.Id);
    }

    /// <summary>
    /// <c>value++</c> and <c>value+=N</c>, relative to the present value; saturates at INFINITY (spec/manager.md section 10).
    /// </summary>
    private static string Evaluate(string name, string value, string? old)
    {
        foreach (var own in (ReadOnlySpan<string>)["value", name])
        {
            if (!value.StartsWith(own, StringComparison.Ordinal)) continue;
            var rest = value[own.Length..];
            var step = rest == "++" ? 1
                : rest.StartsWith("+=", StringComparison.Ordinal)
                    && int.TryParse(rest[2..], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number
                : (int?)null;
            if (step is { } increment) return (Score.Parse(old) + new Score(increment)).ToString();
        }

        return value;
    }

    private static Message SettingText(NodeRecord node, string name, string? old, string? wanted)
    {
        return Message.Of(
            "event-attribute-set", $"Setting {name:name}[{node.Name:node}]: {Value(old):old} -> {Value(wanted):new}");

        static Message Value(string? value) =>
            value is null ? Message.Of("event-attribute-unset", "(unset)") : Message.Verbatim(value);
    }
}
