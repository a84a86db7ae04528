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

    /// <summary>Gives a primitive its own copies of inherited operations, so that an edit of them concerns no other resource.</summary>
    /// <param name="primitive">The resource.</param>
    /// <param name="isEdited">Chooses the operations by their name.</param>
    /// <param name="takeId">Reserves a free id like the given one.</param>
    public static void CopyInherited(XElement primitive, Func<string?, bool> isEdited, Func<string, string> takeId)
    {
        // A referenced list is not merged with own operations, so all of it is copied.
        var resource = primitive.Effective();
        var copies = resource.Operations
            .Where(operation => operation.Parent!.Parent != primitive)
            .Where(operation => isEdited(operation.Text("name")) || !IsMerged(operation))
            .Select(operation => new XElement(operation))
            .ToList();
        foreach (var id in copies.DescendantsAndSelf().Attributes("id")) id.Value = takeId($"{primitive.Id()}-{id.Value}");
        primitive.Elements("operations").Attributes("id-ref").Remove();
        copies.ForEach(copy => Append(primitive, copy));

        bool IsMerged(XElement operation) => operation.Parent!.Parent == resource.Template;
    }

    /// <summary>Adds an operation, unless another one has its interval or does the same. It overrides that of a template.</summary>
    public static void Add(ICibDraft draft, XElement primitive, NewOperation operation)
    {
        var hasOwnList = primitive.Element("operations") is not null;
        CopyInherited(primitive, _ => false, draft.Ids.Take);

        // If the template refers to a list, the copies include the operation that is overridden.
        if (!hasOwnList) All(primitive).Where(copy => HasNameAndRole(copy, operation)).Remove();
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
        CopyInherited(primitive, name => name == operation.Name, draft.Ids.Take);
        var role = operation.Options.GetValueOrDefault("role");
        var old = All(primitive).FirstOrDefault(present => present.Text("name") == operation.Name && CibTree.RoleOf(present) == role);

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
        if (found.Find(operation => operation.Parent!.Parent != primitive) is { } inherited)
        {
            throw new CommandFailure(SharedSettings.Inherited(primitive, name, inherited));
        }

        found.Remove();
        return found.Count;
    }

    internal static List<XElement> Named(XElement primitive, string name) =>
        [.. primitive.Effective().Operations.Where(operation => operation.Text("name") == name)];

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
        operation.Effective().Parameter(CheckLevel);

    private static long? IntervalOf(XElement operation) => DurationText.Milliseconds(operation.Text("interval") ?? "0");

    private static void RefuseSameInterval(XElement primitive, NewOperation operation)
    {
        var sameInterval = All(primitive)
            .Where(other => other.Text("name") == operation.Name && IntervalOf(other) == operation.IntervalMs)
            .ToList();
        if (sameInterval.Count > 0)
        {
            throw CommandFailure.Of(
                "operation-duplicate",
                $"operation {operation.Name:operation} with interval {operation.Options["interval"]:interval} "
                + $"already specified for {primitive.Id():id}: "
                + $"{string.Join("; ", sameInterval.Select(Describe)):present}");
        }
    }

    private static bool HasNameAndRole(XElement present, NewOperation operation) => present.Text("name") == operation.Name
        && (CibTree.RoleOf(present) ?? "Started") == operation.Options.GetValueOrDefault("role", "Started");

    private static void CheckSameRole(ICibDraft draft, XElement primitive, NewOperation operation)
    {
        var level = operation.Options.GetValueOrDefault(CheckLevel);
        var sameRole = All(primitive).Where(other => HasNameAndRole(other, operation) && LevelOf(other) == level).ToList();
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
