using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Translates between the <see cref="FileRights"/> that hosts exchange, and the ids and attributes of this host.</summary>
internal sealed class RightsCodec
{
    private const string LabelName = "security.selinux";
    private const string AclPrefix = "system.posix_acl_";

    // An ACL is a version of four bytes, and then entries of a tag, permissions and an id (acl(5), xattr(7)).
    private const int AclHeaderSize = 4;
    private const int AclEntrySize = 8;
    private const byte AclVersion = 2;
    private const ushort NamedUserTag = 2;
    private const ushort NamedGroupTag = 8;

    private readonly SystemUserDirectory _directory = new();
    private readonly Dictionary<(uint Id, bool IsGroup), string> _names = [];
    private readonly Dictionary<(string Name, bool IsGroup), uint> _ids = [];

    /// <summary>The rights without extended attributes.</summary>
    public FileRights Describe(FileStatus status) =>
        new(NameOf(status.Owner, isGroup: false), NameOf(status.Group, isGroup: true), status.Mode);

    public FileRights Describe(SafeFileHandle file)
    {
        var attributes = FileAttributeSet.Read(file);
        var lines = attributes.Where(pair => IsCopied(pair.Key)).Select(pair => $"{Uri.EscapeDataString(pair.Key)}={Encode(pair)}");
        return Describe(FileStatus.Of(file)) with
        {
            Attributes = string.Join('\n', lines) is { Length: > 0 } text ? text : null,
            Label = attributes.TryGetValue(LabelName, out var label) ? Encoding.UTF8.GetString(label).TrimEnd('\0') : null,
        };
    }

    /// <summary>The ids of the owner and the group.</summary>
    /// <exception cref="HostException">This host lacks a user or a group that the rights name.</exception>
    public (uint User, uint Group) Resolve(FileRights rights)
    {
        _ = AttributesOf(rights);
        return (IdOf(rights.Owner, isGroup: false), IdOf(rights.Group, isGroup: true));
    }

    /// <summary>Gives a file exactly these rights. It loses an ACL that it has inherited from its folder.</summary>
    public void Apply(SafeFileHandle file, FileRights rights)
    {
        var (user, group) = Resolve(rights);
        var attributes = AttributesOf(rights);
        FileAttributeSet.SetOwner(file, user, group);
        var spare = FileAttributeSet.Read(file).Keys.Where(name => IsCopied(name) && !attributes.ContainsKey(name));
        foreach (var name in spare) FileAttributeSet.Remove(file, name);
        foreach (var (name, value) in attributes)
        {
            if (!FileAttributeSet.TrySet(file, name, value)) throw new IOException($"its file system cannot store the attribute {name}");
        }

        // A host without SELinux needs no label.
        if (rights.Label is { } label) FileAttributeSet.TrySet(file, LabelName, Encoding.UTF8.GetBytes(label + '\0'));
        File.SetUnixFileMode(file, rights.Mode);
    }

    // The other attributes, such as those of IMA or of an overlay, describe one host's copy.
    private static bool IsCopied(string name) => name == "security.capability"
        || name.StartsWith(AclPrefix, StringComparison.Ordinal)
        || name.StartsWith("user.", StringComparison.Ordinal);

    private Dictionary<string, byte[]> AttributesOf(FileRights rights) => (rights.Attributes?.Split('\n') ?? [])
        .Select(line => line.Split('=', 2))
        .Select(parts => (Name: Uri.UnescapeDataString(parts[0]), Value: parts[^1]))
        .Where(attribute => IsCopied(attribute.Name))
        .ToDictionary(attribute => attribute.Name, attribute => Decode(attribute.Name, attribute.Value), StringComparer.Ordinal);

    private string Encode(KeyValuePair<string, byte[]> attribute)
    {
        if (!attribute.Key.StartsWith(AclPrefix, StringComparison.Ordinal)) return Convert.ToBase64String(attribute.Value);
        var entries =
            from entry in attribute.Value.Skip(AclHeaderSize).Chunk(AclEntrySize)
            let tag = BinaryPrimitives.ReadUInt16LittleEndian(entry)
            let id = BinaryPrimitives.ReadUInt32LittleEndian(entry.AsSpan(4))
            let name = tag is NamedUserTag or NamedGroupTag ? NameOf(id, isGroup: tag == NamedGroupTag) : ""
            select $"{tag}:{BinaryPrimitives.ReadUInt16LittleEndian(entry.AsSpan(2))}:{Uri.EscapeDataString(name)}";
        return string.Join(',', entries.Order(StringComparer.Ordinal));
    }

    private byte[] Decode(string name, string value)
    {
        if (!name.StartsWith(AclPrefix, StringComparison.Ordinal)) return Convert.FromBase64String(value);
        var entries =
            from parts in value.Split(',').Select(entry => entry.Split(':'))
            let tag = ushort.Parse(parts[0], CultureInfo.InvariantCulture)
            let id = parts[2].Length > 0 ? IdOf(Uri.UnescapeDataString(parts[2]), isGroup: tag == NamedGroupTag) : uint.MaxValue
            orderby tag, id
            select AclEntry(tag, ushort.Parse(parts[1], CultureInfo.InvariantCulture), id);
        return [AclVersion, 0, 0, 0, .. entries.SelectMany(entry => entry)];
    }

    private static byte[] AclEntry(ushort tag, ushort permissions, uint id)
    {
        var entry = new byte[AclEntrySize];
        BinaryPrimitives.WriteUInt16LittleEndian(entry, tag);
        BinaryPrimitives.WriteUInt16LittleEndian(entry.AsSpan(2), permissions);
        BinaryPrimitives.WriteUInt32LittleEndian(entry.AsSpan(4), id);
        return entry;
    }

    private string NameOf(uint id, bool isGroup)
    {
        if (_names.TryGetValue((id, isGroup), out var known)) return known;
        var name = isGroup ? _directory.FindGroupName(id) : _directory.FindUser(id)?.Name;
        _names[(id, isGroup)] = name ?? id.ToString(CultureInfo.InvariantCulture);
        return _names[(id, isGroup)];
    }

    private uint IdOf(string name, bool isGroup)
    {
        if (_ids.TryGetValue((name, isGroup), out var id) || uint.TryParse(name, CultureInfo.InvariantCulture, out id)) return id;
        var found = isGroup ? SystemUserDirectory.FindGroup(name)?.Id : _directory.FindUser(name)?.Id;
        _ids[(name, isGroup)] = found ?? throw new HostException(isGroup
            ? Message.Of("files-group-missing", $"a file belongs to the group {name:group}, which this node lacks: create it there")
            : Message.Of("files-user-missing", $"a file belongs to the user {name:user}, whom this node lacks: create that user there"));
        return found.Value;
    }
}
