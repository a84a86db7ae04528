using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>The operations of a primitive.</summary>
internal static class OperationList
{
    private const string Once = "0s";

    /// <summary>The definitions of the operations; null if there are none.</summary>
    public static IReadOnlyList<OperationDefinition>? Read(XElement primitive) =>
        OperationEdits.All(primitive).Select(operation =>
        new OperationDefinition(
            operation.Text("name") ?? "",
            operation.Text("interval"),
            operation.Text("timeout"),
            operation.Choice<DefinedRole>("role"),
            operation.Choice<FailureResponse>("on-fail"),
            operation.Flag("enabled"),
            operation.Text("start-delay"),
            PairSets.Parameters(operation).Read(),
            operation.Text("description"))).OrNull();

    /// <summary>Makes the operations exactly these. Their order has no meaning and is not compared.</summary>
    public static void Write(ObjectDraft draft, XElement primitive, IReadOnlyList<OperationDefinition>? operations)
    {
        var unmatched = OperationEdits.All(primitive).ToList();
        var pending = DefinitionShape.Items("operations", operations).ToList();

        // An operation that gets another interval or role is still the same element, with its other parts.
        Func<XElement, OperationDefinition, bool>[] likenesses =
        [
            (element, wanted) => HasInterval(element, wanted) && HasRole(element, wanted),
            HasInterval,
            HasRole,
        ];
        foreach (var isAlike in likenesses)
        {
            foreach (var wanted in pending.ToList())
            {
                var match = unmatched.Find(element => element.Text("name") == wanted.Name && isAlike(element, wanted));
                if (match is null) continue;
                unmatched.Remove(match);
                pending.Remove(wanted);
                Update(draft, match, wanted);
            }
        }

        foreach (var wanted in pending) Update(draft, Add(draft, primitive, wanted), wanted);
        unmatched.ForEach(draft.Remove);
    }

    private static bool HasInterval(XElement element, OperationDefinition wanted) =>
        element.Text("interval") == (wanted.Interval ?? Once)
            || (wanted.Interval is null && element.Text("interval") == "0");

    private static bool HasRole(XElement element, OperationDefinition wanted) =>
        element.Choice<DefinedRole>("role") == wanted.Role;

    private static XElement Add(ObjectDraft draft, XElement primitive, OperationDefinition wanted)
    {
        if (primitive.Element("operations")?.Text("id-ref") is { } shared)
        {
            throw CommandFailure.Of(
                "definition-operations-shared",
                $"'{primitive.Id():id}' shares the operations '{shared:operations}' of another resource: change "
                + $"them there");
        }

        var operation = draft.Part("op", $"{primitive.Id()}-{wanted.Name}-interval-{wanted.Interval ?? Once}");
        OperationEdits.Append(primitive, operation);
        return operation;
    }

    private static void Update(ObjectDraft draft, XElement operation, OperationDefinition wanted)
    {
        operation.SetText("name", wanted.Name);
        if (!HasInterval(operation, wanted)) operation.SetText("interval", wanted.Interval ?? Once);
        operation.SetText("timeout", wanted.Timeout);
        operation.SetChoice("role", wanted.Role);
        operation.SetChoice("on-fail", wanted.OnFail);
        operation.SetFlag("enabled", wanted.Enabled);
        operation.SetText("start-delay", wanted.StartDelay);
        operation.SetText("description", wanted.Description);
        PairSets.Parameters(operation).Write(draft, wanted.Parameters);
    }
}
