using System.Text;
using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Properties;

namespace Mainstay.Cli.Commands.Pcs.Acls;

/// <summary><c>acl ...</c> (spec/cli-pcs.md section 10).</summary>
internal static class AclCommands
{
    /// <summary><c>acl config</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args)
    {
        var enabled = ClusterProperties.Value(session.Cib, "enable-acl") is "true" or "1" or "yes" or "on";
        var disabled = $"disabled, run '{session.Context.InvokedName} acl enable' to enable";
        var text = new StringBuilder($"ACLs are {(enabled ? "enabled" : disabled)}\n\n");
        foreach (var (kind, heading) in new[] { ("acl_target", "User"), ("acl_group", "Group") })
        {
            foreach (var target in AclEdits.Elements(session, kind))
            {
                text.Append($"{heading}: {target.Id()}\n  Roles: {string.Join(' ', target.Elements("role").Select(r => r.Id()))}\n");
            }
        }

        foreach (var role in AclEdits.Elements(session, "acl_role"))
        {
            text.Append($"Role: {role.Id()}\n");
            text.Append(role.Text("description") is { } description ? $"  Description: {description}\n" : "");
            foreach (var p in role.Elements("acl_permission"))
            {
                var what = p.Text("xpath") is { } xpath ? $"xpath {xpath}" : p.Text("reference") is { } id ? $"id {id}"
                    : $"object-type {p.Text("object-type")}";
                text.Append($"  Permission: {p.Text("kind")} {what} ({p.Id()})\n");
            }
        }

        session.Out.Write(text.ToString());
        return 0;
    }

    /// <summary><c>acl enable</c> and <c>acl disable</c>.</summary>
    public static int Switch(PcsSession session, string value)
    {
        PropertyEdits.Set(session, "enable-acl", value);
        session.Push();
        return 0;
    }

    /// <summary><c>acl role create</c>.</summary>
    public static int CreateRole(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        var words = args.Skip(1).ToList();
        string? description = null;
        if (words.Count > 0 && words[0].StartsWith("description=", StringComparison.Ordinal))
        {
            description = words[0]["description=".Length..];
            words.RemoveAt(0);
        }

        AclEdits.CreateRole(session, args[0], description, ParsePermissions(words));
        session.Push();
        return 0;
    }

    /// <summary><c>acl role delete|remove</c>.</summary>
    public static int DeleteRole(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var id])
        {
            throw new UsageFailure();
        }

        AclEdits.DeleteRole(session, id, deletesEmptyTargets: session.Options.Has("autodelete"));
        session.Push();
        return 0;
    }

    /// <summary><c>acl role assign</c>.</summary>
    public static int Assign(PcsSession session, IReadOnlyList<string> args)
    {
        var (role, target) = RoleAndTarget(session, args, "to");
        AclEdits.Assign(session, role, target);
        session.Push();
        return 0;
    }

    /// <summary><c>acl role unassign</c>.</summary>
    public static int Unassign(PcsSession session, IReadOnlyList<string> args)
    {
        var (role, target) = RoleAndTarget(session, args, "from");
        AclEdits.Unassign(role, target, deletesEmptyTarget: session.Options.Has("autodelete"));
        session.Push();
        return 0;
    }

    /// <summary><c>acl group create</c>.</summary>
    public static int CreateTarget(PcsSession session, IReadOnlyList<string> args, string kind)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        AclEdits.CreateTarget(session, kind, args[0], args.Skip(1));
        session.Push();
        return 0;
    }

    /// <summary><c>acl group delete|remove</c>.</summary>
    public static int DeleteTarget(PcsSession session, IReadOnlyList<string> args, string kind)
    {
        if (args is not [var id])
        {
            throw new UsageFailure();
        }

        AclEdits.DeleteTarget(session, kind, id);
        session.Push();
        return 0;
    }

    /// <summary><c>acl permission add</c>.</summary>
    public static int AddPermissions(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 4)
        {
            throw new UsageFailure();
        }

        AclEdits.AddPermissions(session, args[0], ParsePermissions([.. args.Skip(1)]));
        session.Push();
        return 0;
    }

    /// <summary><c>acl permission delete|remove</c>.</summary>
    public static int DeletePermission(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var id])
        {
            throw new UsageFailure();
        }

        AclEdits.DeletePermission(session, id);
        session.Push();
        return 0;
    }

    private static IEnumerable<NewAclPermission> ParsePermissions(List<string> words)
    {
        for (var index = 0; index < words.Count; index += 3)
        {
            if (index + 3 > words.Count || words[index] is not ("read" or "write" or "deny") || words[index + 1] is not ("xpath" or "id"))
            {
                throw new UsageFailure(Message.Of(
                    "acl-permission-malformed",
                    $"a permission is written 'read|write|deny xpath QUERY' or 'read|write|deny id ID', at "
                    + $"'{words[index]:word}'"));
            }

            yield return new NewAclPermission(words[index], words[index + 2], IsXPath: words[index + 1] == "xpath");
        }
    }

    private static (string Role, XElement Target) RoleAndTarget(PcsSession session, IReadOnlyList<string> args, string filler)
    {
        var words = args.Where((word, index) => !(index == 1 && word == filler)).ToList();
        return words switch
        {
            [var role, "user", var name] => (role, AclEdits.Find(session, "acl_target", name)),
            [var role, "group", var name] => (role, AclEdits.Find(session, "acl_group", name)),
            [var role, var name] => (role, AclEdits.FindTarget(session, name)),
            _ => throw new UsageFailure(),
        };
    }
}
