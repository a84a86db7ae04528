using Mainstay.Client;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Nodes;

/// <summary>Reads, sets and deletes node attributes, cluster options and defaults.</summary>
public static class AttributeValues
{
    private const int MultipleMatches = 109;

    /// <summary>The values that are set. There may be none.</summary>
    public static IReadOnlyList<NvPair> Read(OperationContext context, AttributeTarget target)
    {
        if (!IsKeptByManager(context, target)) return target.Find(Open(context, target).Document);
        var values = LocalManager.Ask(
            context,
            (client, token) => client.GetAttributesAsync(target.Name, target.Node, AttributeLifetime.Transient, token));
        return
        [
            .. values
                .Where(value => value.IsUtilization || !target.IsUtilization)
                .Where(value => target.Selects(value.Name))
                .Select(value => NvPair.Unplaced(value.Name, value.Value)),
        ];
    }

    /// <summary>The values that are set, or else a default.</summary>
    /// <exception cref="CommandFailure">No value is set, and there is no default.</exception>
    public static IReadOnlyList<NvPair> Query(OperationContext context, AttributeTarget target, string? fallback = null)
    {
        var found = Read(context, target);
        if (found.Count > 0) return found;
        if (fallback is null) throw NothingMatches();
        return [NvPair.Unplaced(target.Name ?? "", fallback)];
    }

    /// <summary>Sets the selected values. A value that the target names is created if it is missing.</summary>
    /// <exception cref="CommandFailure">The target is ambiguous or selects nothing, or the CIB refuses.</exception>
    public static void Update(OperationContext context, AttributeTarget target, string value)
    {
        RequireSelection(target, "update");
        if (IsKeptByManager(context, target))
        {
            var names = target.Name is { } only ? [only] : Read(context, target).Select(pair => pair.Name).ToList();
            foreach (var name in names) SendToManager(context, target, name, value);
            return;
        }

        var editor = Open(context, target);
        var scope = target.Scope(editor.Document);
        var pairs = FindUnambiguous(context, editor, target);
        var owner = target is { SetId: null, PairId: null } ? scope.Owner(editor.Document.Xml) : null;
        if (owner is not null && target.Name is { } wanted)
        {
            if (editor.Place(owner, scope.SetKind, wanted, value) is { } place) pairs = [place];
            if (owner.Name == "crm_config" && PropertyEdits.OverridingName(owner, wanted) is { } newName)
            {
                Update(context, target with { Name = newName, MeansEffective = true }, value);
                editor = Open(context, target);
            }
        }

        if (pairs.Count == 0)
        {
            if (target.Name is null) throw NothingMatches();
            pairs.Add(scope.NewPair(target.Name, value, target.SetId, target.PairId));
        }

        foreach (var pair in pairs) editor.Merge(target.Section, scope.ToMerge(pair with { Value = value }));
        ReadBack(editor, scope, pairs.Select(pair => pair.Name), value);
    }

    /// <summary>Deletes the selected values, and reports each that was in the CIB. There may be none.</summary>
    /// <exception cref="CommandFailure">The target is ambiguous, or the CIB refuses.</exception>
    public static void Delete(OperationContext context, AttributeTarget target)
    {
        RequireSelection(target, "delete");
        if (IsKeptByManager(context, target))
        {
            foreach (var pair in Read(context, target)) SendToManager(context, target, pair.Name, value: null);
            return;
        }

        var editor = Open(context, target);
        var kind = target.Section is "nodes" or "status" ? "attribute" : "option";
        var scope = target.Scope(editor.Document);
        var pairs = FindUnambiguous(context, editor, target);
        foreach (var pair in pairs)
        {
            editor.Delete(target.Section, "nvpair", pair.Id);

            // Pacemaker does not print an id that the caller has given.
            var id = target.PairId is null ? pair.Id : "(null)";
            context.Emit(Report.Info(
                "attribute-value-deleted",
                $"Deleted {target.Section:section} {kind:_}: id={id:id} name={pair.Name:name}"));
        }

        ReadBack(editor, scope, target.Name is { } name ? [name] : pairs.Select(pair => pair.Name), value: null);
    }

    private static void ReadBack(CibEditor editor, NvScope scope, IEnumerable<string> names, string? value)
    {
        foreach (var name in names.Distinct(StringComparer.Ordinal))
        {
            editor.ReadBack(scope.Owner, new ValueWish(scope.SetKind, name, value));
        }
    }

    private static CibEditor Open(OperationContext context, AttributeTarget target) =>
        target.Section is "crm_config" or "nodes" or "op_defaults" or "rsc_defaults"
            ? CibEditor.OpenExcerpt(context)
            : CibEditor.Open(context);

    // The manager of a running cluster keeps the transient attributes. It answers on every node what was set last.
    private static bool IsKeptByManager(OperationContext context, AttributeTarget target) =>
        target.Section == "status" && !CibEditor.IsFile(context);

    private static void SendToManager(OperationContext context, AttributeTarget target, string name, string? value)
    {
        var update = new AttributeUpdate
        {
            Name = name,
            Node = target.Node,
            Value = value,
            IsUtilization = target.IsUtilization,
            Client = context.InvokedName,
        };
        LocalManager.Tell(context, (client, token) => client.SetAttributeAsync(update, token));
    }

    private static List<NvPair> FindUnambiguous(OperationContext context, CibEditor editor, AttributeTarget target)
    {
        var found = target.Find(editor.Document);
        if (found.Count < 2 || target.Pattern is not null || target.MeansEffective) return found;
        context.Emit(DuplicateValues.Describe(target.Name, found));
        throw CommandFailure.Of(
            "native-attribute-ambiguous",
            "Please choose from one of the matches below and supply the 'id' with --attr-id",
            exitCode: MultipleMatches);
    }

    private static void RequireSelection(AttributeTarget target, string verb)
    {
        if (target is not { Name: null, Pattern: null, PairId: null }) return;
        throw CommandFailure.Of(
            "native-name-or-pattern-missing",
            $"Error: must specify attribute name or pattern to {verb:_}",
            exitCode: NativeExit.Usage);
    }

    private static CommandFailure NothingMatches() => CommandFailure.Of(
        "native-nothing-matches",
        "Error performing operation: No such device or address",
        exitCode: NativeExit.NoSuchObject);
}
