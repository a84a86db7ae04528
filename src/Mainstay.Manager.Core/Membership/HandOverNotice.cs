using System.Globalization;

namespace Mainstay.Manager.Core;

/// <summary>
/// An upgrade tells the cluster that it is about to replace a node's manager. The others then wait longer for the new manager
/// than after a crash, because a host that has just installed a package can be slow.
/// </summary>
public static class HandOverNotice
{
    /// <summary>The private attribute that carries the notice. Its value is the time in seconds since 1970.</summary>
    public const string Attribute = "mainstay-hand-over";

    /// <summary>With <see cref="ManagerGrace.ReturnMs"/>, this gives the new manager 30 s.</summary>
    private const int ExtraWaitMs = 30_000 - ManagerGrace.ReturnMs;

    /// <summary>The notice expires, so that an abandoned upgrade does not delay a later recovery.</summary>
    private const int ValiditySeconds = 60;

    /// <summary>How much longer than usual the cluster waits for the manager of this node.</summary>
    internal static int ExtraWaitFor(NodeRecord? node, EventAges ages, CoreTime now)
    {
        if (node is null || DateOf(node) is not { } date) return 0;
        var age = ages.SecondsSince(AgedEvent.HandOver, node.Name, date, now);
        return Math.Abs(age) <= ValiditySeconds ? ExtraWaitMs : 0;
    }

    /// <summary>The attribute of this node has just been set.</summary>
    internal static void Note(NodeRecord? node, EventAges ages, CoreTime now)
    {
        if (node is not null && DateOf(node) is { } date) ages.Note(AgedEvent.HandOver, node.Name, date, now);
    }

    private static long? DateOf(NodeRecord node) =>
        uint.TryParse(node.Attributes.GetValueOrDefault(Attribute)?.Value, CultureInfo.InvariantCulture, out var date) ? date : null;
}
