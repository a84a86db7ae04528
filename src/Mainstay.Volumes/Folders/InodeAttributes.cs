using System.Buffers.Binary;
using Mainstay.Volumes.Core.Hosting;
using static Mainstay.Volumes.Folders.InodeCalls;

namespace Mainstay.Volumes.Folders;

/// <summary>Reads and copies what a file has besides its content. ACLs, capabilities and labels are extended attributes.</summary>
internal sealed class InodeAttributes
{
    private const int SizeMax = 64 * 1024;

    private readonly byte[] _value = new byte[SizeMax];
    private readonly byte[] _other = new byte[SizeMax];

    /// <summary>Gives a copy the owner, the extended attributes, the mode and the times. Each step could undo a later one.</summary>
    public void Copy(Inode source, in InodeStatus status, Inode target)
    {
        var present = target.Status;
        if ((present.User, present.Group) != (status.User, status.Group))
        {
            Check(SetOwner(target.Descriptor, "\0"u8, status.User, status.Group, AtEmptyPath));
        }

        CopyExtended(source, target);
        if (status.Kind != InodeKind.Link) Check(SetMode(target.Handle, status.Permissions));
        ReadOnlySpan<long> times = [status.AccessSeconds, status.AccessNanoseconds, status.WriteSeconds, status.WriteNanoseconds];
        Check(SetTimes(AtWorkingFolder, target.Handle, times, 0));
    }

    /// <summary>Adds the users and groups that the ACLs of a file name.</summary>
    public void AddNamedInAcls(Inode file, HashSet<FolderOwner> owners)
    {
        AddEntries(ValueOf(file, "system.posix_acl_access\0"u8), owners);
        AddEntries(ValueOf(file, "system.posix_acl_default\0"u8), owners);
    }

    private static void AddEntries(ReadOnlySpan<byte> acl, HashSet<FolderOwner> owners)
    {
        const int HeaderSize = 4;
        const int EntrySize = 8;
        const int NamedUser = 2;
        const int NamedGroup = 8;
        for (var offset = HeaderSize; offset + EntrySize <= acl.Length; offset += EntrySize)
        {
            var tag = BinaryPrimitives.ReadUInt16LittleEndian(acl[offset..]);
            var id = BinaryPrimitives.ReadUInt32LittleEndian(acl[(offset + 4)..]);
            if (tag is NamedUser or NamedGroup) owners.Add(new FolderOwner(tag == NamedGroup, id, Name: null));
        }
    }

    /// <summary>A value; it is empty if the file lacks the attribute.</summary>
    private ReadOnlySpan<byte> ValueOf(Inode file, ReadOnlySpan<byte> name)
    {
        if (GetAttribute(file.Handle, name, [], 0) < 0) return Error is NoAttribute or NotSupported ? [] : throw Failure();
        return _value.AsSpan(0, (int)Math.Max(0, GetAttribute(file.Handle, name, _value, SizeMax)));
    }

    private List<byte[]> NamesOf(Inode file)
    {
        var names = new List<byte[]>();

        // The kernel allocates as much as the caller offers, and most files have no attributes.
        var size = ListAttributes(file.Handle, [], 0);
        if (size == 0 || (size < 0 && Error == NotSupported)) return names;
        var rest = _value.AsSpan(0, (int)Check(ListAttributes(file.Handle, _value, SizeMax)));
        while (rest.IndexOf((byte)0) + 1 is > 0 and var length)
        {
            names.Add(rest[..length].ToArray());
            rest = rest[length..];
        }

        // These describe one inode or one kind of file system. XFS also shows each ACL under a second name.
        names.RemoveAll(name => name.AsSpan().StartsWith("btrfs."u8) || name.AsSpan().StartsWith("trusted.SGI_ACL_"u8)
            || name.AsSpan().SequenceEqual("security.evm\0"u8));
        return names;
    }

    private void CopyExtended(Inode source, Inode target)
    {
        var wanted = NamesOf(source);
        foreach (var name in NamesOf(target))
        {
            // SELinux labels each new file, and lets nobody remove that.
            if (name.AsSpan().SequenceEqual("security.selinux\0"u8) || wanted.Exists(other => Inode.Compare(name, other) == 0)) continue;
            Check(RemoveAttribute(target.Handle, name));
        }

        foreach (var name in wanted)
        {
            var size = (int)GetAttribute(source.Handle, name, _value, SizeMax);
            if (size < 0 && Error == NoAttribute) continue;
            var value = _value.AsSpan(0, (int)Check(size));
            if (GetAttribute(target.Handle, name, _other, SizeMax) == size && value.SequenceEqual(_other.AsSpan(0, size))) continue;
            if (SetAttribute(target.Handle, name, value, size, 0) == 0) continue;
            throw new IOException($"{Failure().Message} ({Inode.Text(name)})");
        }
    }
}
