using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>The sets of resources in a constraint.</summary>
internal static class ResourceSets
{
    /// <summary>The definitions of the sets; null if there are none.</summary>
    public static IReadOnlyList<ResourceSetDefinition>? Read(XElement constraint) => constraint.Elements("resource_set")
        .Select(set => new ResourceSetDefinition(
            [.. ResourceSetEdits.Members(set)],
            set.Flag("sequential"),
            set.Flag("require-all"),
            set.Choice<DefinedRole>("role"),
            set.Choice<OrderedAction>("action"),
            set.Text("score"))).OrNull();

    /// <summary>Makes the sets exactly these. A set is identified by its position.</summary>
    public static void Write(ObjectDraft draft, XElement constraint, IReadOnlyList<ResourceSetDefinition>? sets)
    {
        var wanted = sets is null ? [] : DefinitionShape.Filled("sets", sets);
        var present = constraint.Elements("resource_set").ToList();
        if (present.Find(set => set.Attribute("id-ref") is not null) is { } shared)
        {
            throw CommandFailure.Of(
                "definition-set-shared",
                $"'{constraint.Id():id}' shares the set '{shared.Text("id-ref"):set}' of another constraint, which "
                + $"a PUT cannot express: delete the constraint and create it again");
        }

        foreach (var (index, definition) in wanted.Index())
        {
            if (index == present.Count)
            {
                var added = draft.Part("resource_set", $"{constraint.Id()}-set");
                if (index == 0) constraint.AddFirst(added);
                else present[^1].AddAfterSelf(added);
                present.Add(added);
            }

            Update(present[index], definition);
        }

        present[wanted.Count..].ForEach(draft.Remove);
    }

    private static void Update(XElement set, ResourceSetDefinition definition)
    {
        var members = DefinitionShape.Filled("resources", definition.Resources);
        DefinitionShape.RequireDistinct("resources", members);
        set.SetFlag("sequential", definition.Sequential);
        set.SetFlag("require-all", definition.RequireAll);
        set.SetChoice("role", definition.Role);
        set.SetChoice("action", definition.Action);
        set.SetText("score", definition.Score);
        ResourceSetEdits.SetMembers(set, members);
    }
}
