using System.Xml.Linq;
using System.Xml.XPath;

namespace Mainstay.Cib;

/// <summary>What permissions say about one element.</summary>
[Flags]
internal enum AclMode
{
    None = 0,
    Read = 1,
    Write = 2,
    Deny = 4,
}

/// <summary>The elements of a document that permissions of a user match.</summary>
internal sealed class AclMarks
{
    private readonly Dictionary<XElement, AclMode> _modes = [];

    private AclMarks()
    {
    }

    /// <summary>What the permissions say about the element itself.</summary>
    private AclMode this[XElement element] => _modes.GetValueOrDefault(element);

    /// <summary>Applies the permissions that one document gives a user to a tree.</summary>
    public static AclMarks Of(CibDocument rules, XElement root, CibUser user)
    {
        var marks = new AclMarks();
        List<XElement> entries = [.. rules.Section("acls")?.Elements() ?? []];
        foreach (var id in entries.Where(entry => Concerns(entry, user)).Elements("role").Select(role => role.Id()).OfType<string>())
        {
            foreach (var permission in entries.Find(entry => entry.Is("acl_role") && entry.Id() == id)?.Elements("acl_permission") ?? [])
            {
                marks.Apply(new CibAclPermission(permission), root);
            }
        }

        return marks;
    }

    /// <summary>Whether the element may be changed: the first grant of that or denial on the way to the root decides.</summary>
    public bool AllowsWrite(XElement element) => Allows(element, AclMode.Write);

    /// <summary>Whether the element may be seen: the first grant or denial on the way to the root decides.</summary>
    public bool AllowsRead(XElement element) => Allows(element, AclMode.Read | AclMode.Write);

    /// <summary>The same where it is known whether the parent may be seen.</summary>
    public bool AllowsRead(XElement element, bool isParentReadable)
        => this[element] is var mode && mode != AclMode.None ? !mode.HasFlag(AclMode.Deny) : isParentReadable;

    private bool Allows(XElement element, AclMode grants)
    {
        foreach (var step in element.AncestorsAndSelf())
        {
            var mode = this[step];
            if (mode.HasFlag(AclMode.Deny))
            {
                return false;
            }

            if ((mode & grants) != AclMode.None)
            {
                return true;
            }
        }

        return false;
    }

    private static bool Concerns(XElement entry, CibUser user)
    {
        var name = entry.Value("name") ?? entry.Id() ?? "";
        return entry.Is("acl_group") ? user.Groups.Contains(name, StringComparer.Ordinal) : entry.Is("acl_target") && name == user.Name;
    }

    private void Apply(CibAclPermission permission, XElement root)
    {
        var mode = permission.Kind switch
        {
            "read" => AclMode.Read,
            "write" => AclMode.Write,
            _ => AclMode.Deny,
        };
        if (!TryMark(permission.XPath, mode, root) && mode == AclMode.Deny)
        {
            // A permission that selects no elements grants nothing; a denial that cannot be read must deny, so it denies everything.
            _modes[root] = this[root] | AclMode.Deny;
        }
    }

    private bool TryMark(string? xpath, AclMode mode, XElement root)
    {
        if (xpath is null || root.Document is not { } document)
        {
            return false;
        }

        try
        {
            // A number or a text matches no element.
            if (document.XPathEvaluate(xpath) is not IEnumerable<object> matches)
            {
                return false;
            }

            foreach (var match in matches)
            {
                var element = match switch
                {
                    XElement found => found,
                    XAttribute attribute => attribute.Parent,
                    XDocument => root,
                    _ => null,
                };
                if (element is not null)
                {
                    _modes[element] = this[element] | mode;
                }
            }

            return true;
        }
        catch (Exception error) when (error is XPathException or InvalidOperationException or ArgumentException)
        {
            return false;
        }
    }
}
