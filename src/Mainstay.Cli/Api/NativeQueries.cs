using Mainstay.Cli.Commands.Native;
using Mainstay.Cli.Commands.Native.Documents;
using Mainstay.Cli.Commands.Native.Resources;

namespace Mainstay.Cli.Api;

/// <summary>The queries of those tools that can also make changes.</summary>
internal static class NativeQueries
{
    /// <summary>Whether a tool only answers a question with these arguments.</summary>
    public static bool IsQuery(string tool, IReadOnlyList<string> arguments)
    {
        return tool switch
        {
            "crm_attribute" => !HasOption(new CrmAttributeTool(), "update", "delete"),
            "attrd_updater" => HasOption(new AttrdUpdaterTool(), "query"),
            "cibadmin" => HasOption(new CibAdminTool(), "query"),
            "crm_resource" => HasOption(new CrmResourceTool(), "get-parameter", "locate", "query-xml", "list"),
            "crm_ticket" => HasOption(new CrmTicketTool(), "get-attr", "info", "details", "query-xml", "constraints"),
            "crm_node" => !HasOption(new CrmNodeTool(), "remove"),
            "stonith_admin" => HasOption(new StonithAdminTool(), "list", "list-targets", "last", "query"),
            "crm" => arguments is ["status", ..] or [_, "show" or "status" or "locate" or "verify", ..] or [_, _, _, "show", _],
            "cibsecret" => arguments is ["check" or "get", ..],
            "corosync-quorumtool" => arguments.All(option => option is "-s" or "-l" or "-p"),
            "corosync-cfgtool" => arguments is ["-s" or "-n"],
            "corosync-cmapctl" => arguments is ["-g", ..],
            _ => false,
        };

        bool HasOption(NativeTool reader, params string[] names) => names.Any(reader.ReadOptions(arguments).Has);
    }
}
