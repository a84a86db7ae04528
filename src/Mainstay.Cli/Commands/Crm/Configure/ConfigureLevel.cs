using Mainstay.Cib;
using Mainstay.Cli.Commands.Crm.Levels;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary><c>configure</c>: changes are collected in a draft, and reach the cluster together.</summary>
internal static class ConfigureLevel
{
    private const string Sets = "[description=TEXT] [params NAME=VALUE...]... [meta NAME=VALUE...]...";
    private const string Agent = "[CLASS:[PROVIDER:]]TYPE";
    private const string Parts =
        Sets + " [utilization NAME=VALUE...] [op NAME [NAME=VALUE...] [op_params ...] [op_meta ...]]...";
    private const string Options = "[SET:] [rule EXPRESSION] NAME=VALUE...";
    private const string RuleHelp =
        "\nAn EXPRESSION joins tests by 'and' or by 'or': "
        + "ATTRIBUTE [string:|number:|version:]lt|gt|lte|gte|eq|ne VALUE, defined ATTRIBUTE, not_defined ATTRIBUTE, "
        + "date lt|gt DATE, date in start=DATE end=DATE, date spec hours=9-16 ...";
    private const string BracketHelp =
        "\nResources in ( ) do not depend on each other. Of the resources in [ ], one is enough.";
    private const string SelectionHelp =
        "\nA SELECTION is ids, patterns with *, type:KIND, tag:TAG, related:ID or changed; 'and' narrows it.";

    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() => [.. ResourceDefinitions(), .. OtherDefinitions(), .. Edits(), .. WholeDraft()];

    private static CrmCommand[] ResourceDefinitions() =>
    [
        Definition("primitive", $"ID {Agent}|@TEMPLATE {Parts}",
            "Define a resource"
            + "\nA resource is a service that the cluster starts, monitors and moves by means of an agent. 'params' "
            + "sets the agent's parameters, which 'ra info' lists. 'meta' sets options of the cluster for the "
            + "resource, and 'op' defines an operation, such as a monitor.",
            example: "primitive mail-ip IPaddr2 params ip=192.0.2.25 op monitor interval=10s")
            with { Aliases = "resource" },
        Definition("rsc_template", $"ID {Agent} {Parts}",
            "Define a template with the settings that several resources share"
            + "\nA primitive uses the template if it names @ID instead of an agent.",
            example: "rsc_template address IPaddr2 params cidr_netmask=24"),
        Definition("group", $"ID RESOURCE... {Sets}",
            "Define a group of resources that run on one node"
            + "\nThe members start in their order and stop in the reverse order.",
            example: "group web vip server"),
        Definition("clone", $"ID RESOURCE {Sets}",
            "Run a resource or a group on several nodes"
            + "\nWith promotable=true, the cluster promotes one instance. Clone only a service that is safe to run "
            + "several times: an ordinary file system that is mounted twice corrupts its data.",
            example: "clone server-clone server meta clone-max=2"),
        Definition("ms", $"ID RESOURCE {Sets}", "Define a promotable clone in the older syntax",
            example: "ms cache-clone cache meta notify=true") with { Aliases = "master" },
        Definition("bundle",
            "ID docker|podman NAME=VALUE... [network NAME=VALUE... [port-mapping ...]...] "
            + "[storage [storage-mapping ...]...] [primitive RESOURCE] [meta ...]",
                "Define a bundle, which runs replicas of a container",
            example: "bundle shop podman image=localhost/shop replicas=2"),
    ];

    private static CrmCommand[] OtherDefinitions() =>
    [
        Definition("location",
            "ID RESOURCE|/PATTERN/|{ RESOURCE... } [role=ROLE] [resource-discovery=always|never|exclusive] "
            + "(SCORE: NODE | rule [$role=ROLE] SCORE: EXPRESSION ...)",
            "Say on which nodes a resource should run"
            + "\nA positive score makes the resource prefer the node. The score -inf forbids the node." + RuleHelp,
            example: "location server-home server 100: node1"),
        Definition("colocation", "ID SCORE: RESOURCE[:ROLE]... [node-attribute=NAME]",
            "Keep a resource with another, or away from it"
            + "\nOf two resources, the first follows the second. In a longer list, each follows the one before it. "
            + "The score inf makes this mandatory, and -inf keeps the resources apart."
            + BracketHelp,
            example: "colocation server-with-vip inf: server vip") with { Aliases = "collocation" },
        Definition("order", "ID [Mandatory:|Optional:|Serialize:] RESOURCE[:ACTION]... [symmetrical=false]",
            "Start resources one after another"
            + "\nThey stop in the reverse order, unless you set symmetrical=false. An order does not put the "
            + "resources on the same node." + BracketHelp,
            example: "order vip-first Mandatory: vip server"),
        Definition("rsc_ticket", "ID TICKET: RESOURCE[:ROLE]... [loss-policy=stop|demote|fence|freeze]",
            "Let resources run only while this site has a ticket"
            + "\nloss-policy says what happens when the ticket is revoked.",
            example: "rsc_ticket server-site site-a: server loss-policy=stop"),
        Definition("property", Options,
            "Set cluster properties"
            + "\nTwo settings put data at risk. With stonith-enabled=false, the cluster recovers the services of a "
            + "lost node without making sure that it is off. With no-quorum-policy=ignore, both halves of a split "
            + "cluster go on." + RuleHelp,
            example: "property no-quorum-policy=freeze"),
        Definition("rsc_defaults", Options, "Set default meta attributes for all resources",
            example: "rsc_defaults resource-stickiness=100"),
        Definition("op_defaults", Options, "Set default options for all operations",
            example: "op_defaults timeout=60s"),
        Definition("fencing_topology", "([NODE:|attr:NAME=VALUE|pattern:REGEX] DEVICE[,DEVICE...]...)...",
            "Define the fencing levels"
            + "\nThe cluster tries the levels of a node in order, until one succeeds. Devices that are joined by "
            + "commas form one level, and all of them must succeed.",
            example: "fencing_topology node1: power"),
        Definition("node", "[ID:] NODE[:TYPE] [attributes NAME=VALUE...] [utilization NAME=VALUE...]",
            "Set a node's attributes and capacities",
            example: "node node1 attributes rack=2"),
        Definition("tag", "ID OBJECT...",
            "Give a name to a set of resources"
            + "\nYou can use the tag in constraints and commands.",
            example: "tag frontend vip server"),
        Definition("role",
            "ID (read|write|deny xpath:PATH|ref:ID|type:ELEMENT|meta:RESOURCE[:NAME]|params:RESOURCE[:NAME]"
            + "|property|node|status|cib)...", "Define a role of the access control lists",
            example: "role auditor read cib"),
        Definition("acl_target", "USER ROLE...",
            "Give a user roles of the access control lists"
            + "\nThe roles apply while the property enable-acl is true.",
            example: "acl_target ann observer"),
        Definition("alert",
            "ID PATH [attributes ...] [meta ...] [select nodes|fencing|resources|attributes { NAME... }] "
            + "[to RECIPIENT [attributes ...]]...",
                "Run a program on cluster events"
                + "\nInstall the program at PATH on every node. The cluster runs it once for each recipient.",
            example: "alert notify /usr/local/bin/notify to admin@example.org"),
        Definition("xml", "ELEMENT", "Define an object in XML",
            example: "xml '<rsc_order id=\"vip-first\" first=\"vip\" then=\"server\"/>'"),
        new("user", "USER role:ROLE...", "No longer supported; use acl_target instead",
            CrmEffect.Reads, Example: "acl_target ann observer",
            (_, _) => throw CommandFailure.Of(
            "acl-user-obsolete", "user not supported by the schema: use 'acl_target USER ROLE...'")),
    ];

    private static CrmCommand[] Edits() =>
    [
        new("monitor", "RESOURCE[:ROLE] INTERVAL[:TIMEOUT]", "Add a monitor to a resource",
            CrmEffect.EditsDraft, Example: "monitor server 30s:60s", EditCommands.Monitor, 2, 2),
        new("default-timeouts", "RESOURCE...",
            "Set the timeouts of a resource's operations to those that its agent advises",
            CrmEffect.EditsDraft, Example: "default-timeouts vip", EditCommands.DefaultTimeouts, 1),
        new("modgroup", "GROUP add|remove RESOURCE [before|after RESOURCE]", "Change the members of a group",
            CrmEffect.EditsDraft, Example: "modgroup storage add server", EditCommands.ModifyGroup, 3, 5),
        new("set", "OBJECT.[OPERATION.[INTERVAL.]]NAME VALUE",
            "Change an existing parameter of a resource, or an option of an operation",
            CrmEffect.EditsDraft, Example: "set vip.ip 192.0.2.11", EditCommands.Set, 2, 2),
        new("delete", "[--force] OBJECT...",
            "Delete objects, and the constraints that name them"
            + "\nStop a resource before you delete it. With --force, the command also deletes a running resource, "
            + "which the cluster then stops.",
            CrmEffect.EditsDraft, Example: "delete server", EditCommands.Delete) { Aliases = "rm" },
        new("erase", "[nodes]",
            "Delete the whole configuration except the nodes"
            + "\nWith 'nodes', the command deletes only the nodes. You cannot get the definitions back without a "
            + "backup or an earlier revision, so run 'configure save' first.",
            CrmEffect.EditsDraft, Example: "erase", EditCommands.Erase, 0, 1),
        new("rename", "OBJECT NEW", "Give an object another id",
            CrmEffect.EditsDraft, Example: "rename server httpd", EditCommands.Rename, 2, 2),
        new("show", "[xml] [obscure:PATTERN] [SELECTION...] | --show-as pcs",
            "Print the definitions of objects" + SelectionHelp,
            CrmEffect.Reads, Example: "show server", TextCommands.Show),
        new("save", "[xml] [SELECTION...] FILE|-",
            "Write the definitions of objects to a file, with their passwords" + SelectionHelp,
            CrmEffect.Reads, Example: "save cluster.crm", TextCommands.Save, 1),
        new("load", "[xml] update|push|replace FILE|URL|-",
            "Load definitions from a file"
            + "\n'update' keeps the objects that the file does not name. 'push' and 'replace' delete them, so an "
            + "incomplete file takes services down.",
            CrmEffect.EditsDraft, Example: "load update cluster.crm", TextCommands.Load, 1, 3),
        new("edit", "[xml] [SELECTION...]", "Change definitions in an editor" + SelectionHelp,
            CrmEffect.EditsDraft, Example: "edit server", TextCommands.Edit),
        new("filter", "PROGRAM [xml] [SELECTION...]",
            "Change definitions by piping them through a program, one definition on each line" + SelectionHelp,
            CrmEffect.EditsDraft, Example: "filter 'sed s/192.0.2.10/192.0.2.11/' vip", TextCommands.Filter, 1),
    ];

    private static CrmCommand[] WholeDraft() =>
    [
        new("get_property", "[-t] [NAME...]", "Print a property or its default; with -t, as true or false",
            CrmEffect.Reads, Example: "get_property no-quorum-policy", GetProperty) { Aliases = "get-property" },
        new("verify", "", "Check the configuration as a commit would",
            CrmEffect.Reads, Example: "verify",
            (shell, _) => CrmShell.Require(DraftChecks.Verify(shell, allObjects: true)), 0, 0),
        new("validate-all", "RESOURCE", "Let a resource's agent check the configured parameters",
            CrmEffect.Reads, Example: "validate-all vip", Validate, 1, 1) { Aliases = "validate_all" },
        new("commit", "[force] [replace]",
            "Apply the pending changes to the cluster"
            + "\nThe commit keeps what other users have changed meanwhile. With 'replace', their changes are lost. "
            + "'force' commits in spite of failed checks.",
            CrmEffect.EditsConfiguration, Example: "commit", Commit.Run, 0, 2),
        new("refresh", "", "Discard the pending changes, and read the configuration again",
            CrmEffect.ChangesSession, Example: "refresh", (shell, _) => shell.DropDraft(), 0, 0) { Aliases = "reset" },
        new("ptest", "[scores] [actions] [utilization]", "Show what the cluster would do after a commit",
            CrmEffect.Reads, Example: "ptest scores", StatusSimulation.Predict) { Aliases = "simulate" },
        new("schema", "[NAME]", "Print or change the version of the CIB's schema",
            CrmEffect.EditsDraft, Example: "schema", Schema, 0, 1),
        new("upgrade", "[force]",
            "Convert the configuration to the newest schema"
            + "\nOlder versions of Pacemaker may not read the result.",
            CrmEffect.EditsConfiguration, Example: "upgrade force", Upgrade, 0, 1),
        CrmCommand.Level("assist", "Rewrite parts of the configuration", () =>
        [
            new("template", "RESOURCE...", "Move the agent that several resources share into a template",
                CrmEffect.EditsDraft, Example: "template server backup", EditCommands.MakeTemplate, 1),
            new("weak-bond", "RESOURCE...",
                "Keep resources on one node without making them depend on each other"
                + "\nIf one of the resources fails, the others keep running.",
                CrmEffect.EditsDraft, Example: "weak-bond server backup", WeakBond.Create, 2),
        ]),
        CibLevel.Entry,
        StatusSimulation.Entry,
        AgentLevel.Entry,
        HistoryLevel.Entry,
    ];

    private static CrmCommand Definition(string word, string usage, string help, string example) =>
        new(word, usage, help, CrmEffect.EditsDraft, example, (shell, args) => EditCommands.Define(shell, word, args));

    private static void GetProperty(CrmShell shell, string[] args)
    {
        var names = Array.FindAll(args, word => word is not ("-t" or "--true"));
        var printsTruth = names.Length < args.Length;
        if (names.Length == 0) shell.Screen.Columns(ClusterOptions.All.Select(option => option.Name));
        foreach (var name in names)
        {
            var value = PropertyValue(shell.Draft, name);
            if (printsTruth) value = CibBoolean.IsTrue(value) ? "true" : "false";
            shell.Context.Out.WriteLine(value);
        }
    }

    // A property may be set under its present name or under its former one.
    private static string PropertyValue(Draft draft, string name)
    {
        var option = ClusterOptions.Find(name);
        var section = CibTree.Section(draft.Cib, "crm_config");
        string?[] spellings = [name, option?.Name, option?.LegacyName];
        var configured = spellings.OfType<string>()
            .Select(spelling => NvSetEditor.Value(section, "cluster_property_set", spelling))
            .FirstOrDefault(found => found is not null);
        var value = configured ?? option?.Default;
        if (!string.IsNullOrEmpty(value)) return value;
        var hint = Suggestion.For(name, ClusterOptions.All.Select(known => known.Name));
        throw CommandFailure.Of("property-without-value", $"{name:option}: Property not set{hint:hint}");
    }

    private static void Validate(CrmShell shell, string[] args) =>
        NativeWording.Resource.Run(MemoryCib.In(shell.Context, shell.Draft.Cib), output =>
        {
            var outcome = AgentActions.RunForResource(output.Context, args[0], DirectAction.Validate);
            AgentActionText.Print(output, outcome);
            outcome.RequireSuccess();
        });

    private static void Schema(CrmShell shell, string[] args)
    {
        var root = shell.Draft.Cib.Root!;
        if (args is not [var name])
        {
            shell.Context.Out.WriteLine(root.Text("validate-with"));
            return;
        }

        if (shell.Source.IsLive)
        {
            throw CommandFailure.Of(
                "schema-of-cluster-fixed",
                "a running cluster keeps the newest schema: choose another for a file or a shadow");
        }

        if (CibSchema.Find(name) is null)
        {
            var hint = Suggestion.For(name, CibSchema.All.Select(schema => schema.Name));
            throw CommandFailure.Of("schema-not-known", $"schema {name:schema} is not known{hint:hint}");
        }

        root.SetAttributeValue("validate-with", name);
    }

    private static void Upgrade(CrmShell shell, string[] args)
    {
        if (args is ["force"] || shell.IsForced)
        {
            CibLevel.RequireCommitted(shell);
            new NativeWording("cibadmin").Run(shell.Context, output =>
            {
                var result = CibRequests.Upgrade(output.Context);
                CibResultText.Print(output, result);
                if (!result.IsOk) throw CibRequests.Refusal(result.Code, result.Message);
            });
            shell.DropDraft();
        }
        else if (!shell.Draft.HasNewSchema)
        {
            var newest = CibSchema.Newest.Name;
            shell.Reporter.Remark(Report.Warning(
                "upgrade-needs-force",
                $"'upgrade force' takes the configuration to {newest:schema}, which Pacemaker 2 cannot read"));
        }
    }
}
