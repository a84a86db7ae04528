namespace Mainstay.Api;

/// <summary>The four operations of each collection below <c>/configuration</c>.</summary>
internal static class DefinitionOperations
{
    /// <summary>All of them.</summary>
    public static IEnumerable<ApiOperation> All =>
    [
        .. Of<ResourceDefinition>(DefinitionKind.Resource, "Resources", "resources", "primitive resource"),
        .. Of<GroupDefinition>(DefinitionKind.Group, "Groups", "groups", "group"),
        .. Of<CloneDefinition>(DefinitionKind.Clone, "Clones", "clones", "clone"),
        .. Of<LocationDefinition>(DefinitionKind.Location, "Locations", "constraints/locations", "location constraint"),
        .. Of<ColocationDefinition>(
            DefinitionKind.Colocation, "Colocations", "constraints/colocations", "colocation constraint"),
        .. Of<OrderDefinition>(DefinitionKind.Order, "Orders", "constraints/orders", "order constraint"),
        .. Of<TicketDependencyDefinition>(
            DefinitionKind.TicketDependency, "TicketDependencies", "constraints/tickets", "ticket constraint"),
        .. Of<FenceDeviceDefinition>(DefinitionKind.FenceDevice, "FenceDevices", "fence-devices", "fence device"),
        .. Of<FenceLevelDefinition>(DefinitionKind.FenceLevel, "FenceLevels", "fence-levels", "fencing level"),
        .. Of<SettingDefinition>(DefinitionKind.Property, "Properties", "properties", "cluster property"),
        .. Of<SettingDefinition>(
            DefinitionKind.ResourceDefault, "ResourceDefaults", "resource-defaults", "resource default"),
        .. Of<SettingDefinition>(
            DefinitionKind.OperationDefault, "OperationDefaults", "operation-defaults", "operation default"),
        .. Of<SettingDefinition>(
            DefinitionKind.NodeAttribute, "NodeAttributes", "nodes/{node}/attributes", "node attribute"),
        .. Of<AlertDefinition>(DefinitionKind.Alert, "Alerts", "alerts", "alert"),
        .. Of<TagDefinition>(DefinitionKind.Tag, "Tags", "tags", "tag"),
        .. Of<ResourceDefinition>(DefinitionKind.Template, "Templates", "templates", "resource template"),
    ];

    private static ApiOperation[] Of<T>(DefinitionKind kind, string plural, string collection, string noun)
        where T : ObjectDefinition
    {
        var all = "/configuration/" + collection;
        var single = all + "/{name}";
        ApiOperation Read(string name, string path, Type answer, string summary) =>
            new(name, "GET", path, ApiScopes.Read, answer, summary)
            {
                IsChange = false,
                Execution = ApiExecution.Read,
                Kind = kind,
            };
        ApiOperation Write(string name, string method, string summary) =>
            new(name, method, single, ApiScopes.Configure, typeof(WriteResult), summary)
            {
                IsChange = true,
                Execution = ApiExecution.Write,
                Kind = kind,
                Query = kind is DefinitionKind.Group or DefinitionKind.Clone
                    ? [WriteOptions.DryRun, WriteOptions.Force, WriteOptions.KeepMembers, WriteOptions.NoWait]
                    : [WriteOptions.DryRun, WriteOptions.Force, WriteOptions.NoWait],
            };
        return
        [
            Read($"list{plural}", all, typeof(IReadOnlyList<T>), $"Lists every {noun}"),
            Read($"get{kind}", single, typeof(T), $"Reads one {noun}"),
            Write($"put{kind}", "PUT", $"Creates or replaces one {noun}") with { Body = typeof(T) },
            Write($"delete{kind}", "DELETE", $"Deletes one {noun}"),
        ];
    }
}
