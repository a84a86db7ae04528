using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits the operations of primitives.</summary>
public static class OperationEdits
{
    private const string CheckLevel = "OCF_CHECK_LEVEL";

    /// <summary>The operations of a primitive.</summary>
    public static IEnumerable<XElement> All(XElement primitive) => primitive.Elements("operations").Elements("op");

    /// <summary>Appends an <c>op</c> element to those of a primitive.</summary>
    public static void Append(XElement primitive, XElement operation)
    {
        if (primitive.Element("operations") is { } list) list.Add(operation);
        else primitive.Add(new XElement("operations", operation));
    }

    /// <summary>Adds an operation, unless another one has its interval or does the same.</summary>
    public static void Add(ICibDraft draft, XElement primitive, NewOperation operation)
    {
        RefuseSameInterval(primitive, operation);
        CheckSameRole(draft, primitive, operation);
        Append(primitive, operation.Write(primitive.Id(), draft.Ids));
    }

    /// <summary>Replaces the first operation of the same name and role, or adds one.</summary>
    /// <param name="draft">The configuration.</param>
    /// <param name="primitive">The resource.</param>
    /// <param name="operation">The operation with its defaults.</param>
    /// <param name="named">The settings that the user has named. The loss of any other causes a warning.</param>
    public static void Replace(ICibDraft draft, XElement primitive, NewOperation operation, ICollection<string> named)
    {
        var role = operation.Options.GetValueOrDefault("role");
        var old = Named(primitive, operation.Name).Find(present => CibTree.RoleOf(present) == role);

        // The old operation leaves first, so that the new one can have its interval and its ids.
        var place = new XElement("placeholder");
        if (old is null) Append(primitive, place);
        else old.ReplaceWith(place);
        RefuseSameInterval(primitive, operation);
        place.ReplaceWith(operation.Write(primitive.Id(), new IdPool(draft.Cib)));
        if (old is not null) WarnOfDropped(draft, primitive, old, operation, named);
    }

    /// <summary>Removes the operation that has an id, or fails.</summary>
    public static void Remove(ICibDraft draft, string id)
    {
        var found = CibTree.TopResources(draft.Cib).Descendants("op").Where(operation => operation.Id() == id).ToList();
        if (found.Count == 0)
        {
            throw CommandFailure.Of("operation-id-not-found", $"unable to find operation id: {id:operation}");
        }

        found.Remove();
    }

    /// <summary>Removes the operations of a name that have all these options, and returns their number.</summary>
    public static int RemoveMatching(XElement primitive, string name, IReadOnlyDictionary<string, string> options)
    {
        var found = Named(primitive, name)
            .FindAll(operation => options.All(option => HasOption(operation, option.Key, option.Value)));
        found.Remove();
        return found.Count;
    }

    internal static List<XElement> Named(XElement primitive, string name) =>
        [.. All(primitive).Where(operation => operation.Text("name") == name)];

    private static void WarnOfDropped(ICibDraft draft, XElement primitive, XElement old, NewOperation operation, ICollection<string> named)
    {
        var dropped = old.Attributes()
            .Select(attribute => KeyValuePair.Create(attribute.Name.LocalName, attribute.Value))
            .Concat(old.Elements().SelectMany(NvSetEditor.Pairs))
            .Where(setting => setting.Key is not ("id" or "name") && !named.Contains(setting.Key))
            .Where(setting => setting.Key != "interval" || IntervalOf(old) != operation.IntervalMs)
            .Select(setting => $"{setting.Key}={setting.Value}")
            .ToList();
        if (dropped.Count == 0) return;
        draft.Emit(Report.Warning(
            "operation-settings-dropped",
            $"the update replaces the whole operation {operation.Name:operation} of '{primitive.Id():id}', and drops "
            + $"{string.Join(' ', dropped):settings}: repeat the command with the settings that you want to keep"));
    }

    private static bool HasOption(XElement operation, string name, string value)
    {
        if (name == CheckLevel) return LevelOf(operation) == value;
        if ((operation.Text(name) ?? "") == value) return true;
        return name == "interval" && DurationText.Milliseconds(value) is { } wanted && wanted == IntervalOf(operation);
    }

    private static string? LevelOf(XElement operation) =>
        NvSetEditor.Value(operation, "instance_attributes", CheckLevel);

    private static long? IntervalOf(XElement operation) => DurationText.Milliseconds(operation.Text("interval") ?? "0");

    private static void RefuseSameInterval(XElement primitive, NewOperation operation)
    {
        var sameInterval = Named(primitive, operation.Name).FindAll(other => IntervalOf(other) == operation.IntervalMs);
        if (sameInterval.Count > 0)
        {
            throw CommandFailure.Of(
                "operation-duplicate",
                $"operation {operation.Name:operation} with interval {operation.Options["interval"]:interval} "
                + $"already specified for {primitive.Id():id}: "
                + $"{string.Join("; ", sameInterval.Select(Describe)):present}");
        }
    }

    private static void CheckSameRole(ICibDraft draft, XElement primitive, NewOperation operation)
    {
        var role = operation.Options.GetValueOrDefault("role", "Started");
        var level = operation.Options.GetValueOrDefault(CheckLevel);
        var sameRole = Named(primitive, operation.Name)
            .FindAll(other => (CibTree.RoleOf(other) ?? "Started") == role && LevelOf(other) == level);
        if (sameRole.Count == 0) return;
        var present = string.Join("; ", sameRole.Select(Describe));
        var second = Report.Error(
            "operation-second-of-role",
            $"operation {operation.Name:operation} already specified for {primitive.Id():id}: {present:present}");
        if (operation.Name == "monitor") draft.Overridable(second);
        else draft.Emit(second.AsWarning());
    }

    private static string Describe(XElement operation)
    {
        var options = operation.Attributes()
            .Where(attribute => attribute.Name.LocalName is not ("name" or "id"))
            .Select(attribute => $"{attribute.Name}={attribute.Value}");
        return $"{operation.Text("name")} {string.Join(' ', options)} ({operation.Id()})";
    }
}
