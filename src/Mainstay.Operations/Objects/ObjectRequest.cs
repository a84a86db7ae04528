using Mainstay.Api;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;

namespace Mainstay.Operations.Objects;

/// <summary>Carries out the operations of one collection below <c>/configuration</c>.</summary>
public abstract class ObjectRequest
{
    /// <summary>The type of the collection's definitions.</summary>
    public abstract Type DefinitionType { get; }

    /// <summary>The handler of a collection.</summary>
    /// <param name="kind">The collection.</param>
    /// <param name="node">The node in the path, for node attributes.</param>
    public static ObjectRequest For(DefinitionKind kind, string node) => kind switch
    {
        DefinitionKind.Resource => Using(new ResourceMapping()),
        DefinitionKind.Group => Using(new GroupMapping()),
        DefinitionKind.Clone => Using(new CloneMapping()),
        DefinitionKind.Location => Using(new LocationMapping()),
        DefinitionKind.Colocation => Using(new ColocationMapping()),
        DefinitionKind.Order => Using(new OrderMapping()),
        DefinitionKind.TicketDependency => Using(new TicketDependencyMapping()),
        DefinitionKind.FenceDevice => Using(new FenceDeviceMapping()),
        DefinitionKind.FenceLevel => Using(new FenceLevelMapping()),
        DefinitionKind.Property => Using(SettingMapping.Properties),
        DefinitionKind.ResourceDefault => Using(SettingMapping.Defaults("rsc_defaults")),
        DefinitionKind.OperationDefault => Using(SettingMapping.Defaults("op_defaults")),
        DefinitionKind.NodeAttribute => Using(SettingMapping.NodeAttributes(node)),
        DefinitionKind.Alert => Using(new AlertMapping()),
        DefinitionKind.Tag => Using(new TagMapping()),
        DefinitionKind.Template => Using(new TemplateMapping()),
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    /// <summary>The refusal of a name that the collection does not have.</summary>
    public static ApiException NotFound(string name) => new(
        ApiCodes.NotFound, Message.Of("object-not-in-collection", $"this collection has no object '{name:id}'"));

    /// <summary>Carries an order out and sends its answer.</summary>
    public abstract void Serve(ApiSession session, ApiOperation operation, WorkOrder order, IAnswerSink sink);

    /// <summary>Makes an edit on a draft.</summary>
    internal abstract void Apply(ObjectDraft draft, ObjectEdit edit);

    private static Typed<T> Using<T>(ObjectMapping<T> mapping)
        where T : ObjectDefinition => new(mapping);

    private sealed class Typed<T>(ObjectMapping<T> mapping) : ObjectRequest
        where T : ObjectDefinition
    {
        public override Type DefinitionType => typeof(T);

        public override void Serve(ApiSession session, ApiOperation operation, WorkOrder order, IAnswerSink sink)
        {
            if (operation.IsChange)
            {
                var write = new ObjectWrite<T>(session, mapping, order, sink);
                var result = operation.Body is null
                    ? write.Delete()
                    : write.Put(ContractJson.ReadDefinition<T>(order.Body ?? ""));
                sink.SendResult(result);
            }
            else if (order.Arguments.TryGetValue("name", out var name))
            {
                var found = Read(session, name) is [var first, ..] ? first : throw NotFound(name);
                sink.SendResult(found);
            }
            else
            {
                sink.SendResult<IReadOnlyList<T>>(Read(session, name: null));
            }
        }

        internal override void Apply(ObjectDraft draft, ObjectEdit edit)
        {
            var element = mapping.Find(draft.Cib, edit.Name);
            if (edit.Definition is null)
            {
                mapping.Delete(draft, element ?? throw NotFound(edit.Name));
                return;
            }

            if (edit.IsNew && element is not null)
            {
                throw new ApiException(ApiCodes.AlreadyExists, Message.Of(
                    "object-not-new", $"'{edit.Name:id}' already exists: choose another name"));
            }

            var definition = ContractJson.ReadDefinition<T>(edit.Definition.ToJsonString());
            DefinitionShape.RequireName(definition, edit.Name);
            mapping.Put(draft, edit.Name, definition);
        }

        private List<T> Read(ApiSession session, string? name)
        {
            var cib = ConfigurationViews.WithoutStatus(session.Source.ReadForPlanning().PackedRoot);
            var definitions = new List<T>();
            foreach (var (stored, masked) in mapping.All(cib).Zip(mapping.All(ConfigurationViews.Masked(cib.Root!))))
            {
                if (name is not null && mapping.NameOf(stored) != name) continue;
                var version = session.SeesSecrets ? ObjectVersion.Of(stored) : ObjectVersion.OfMasked(stored);
                definitions.Add(mapping.Read(masked) with { Id = mapping.NameOf(stored), Version = version });
            }

            return definitions;
        }
    }
}
