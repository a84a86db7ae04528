using System.Buffers.Binary;
using System.Security.Cryptography;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Folders;

/// <summary>Counts what a folder holds, without changing it.</summary>
/// <param name="goesOn">Is asked after each small step.</param>
internal sealed class FolderSurveyor(Func<bool> goesOn)
{
    private const int BlockSize = 4096;

    private readonly long _recent = InodeStatus.TimeOf(DateTimeOffset.UtcNow.AddMinutes(-10));
    private readonly HashSet<(ulong, ulong)> _linked = [];
    private readonly HashSet<FolderOwner> _owners = [];
    private readonly InodeAttributes _attributes = new();
    private readonly byte[] _chunk = new byte[64 * BlockSize];
    private IncrementalHash? _digest;
    private long _recentBytes;

    /// <summary>Whether to leave out the owners and the digest, for which each file must be opened.</summary>
    public bool OnlyCounts { get; init; }

    public long Files { get; private set; }

    public long Bytes { get; private set; }

    public static List<string> MountPointsIn(string real) =>
    [
        .. KernelMounts.Read().Where(mount => KernelMounts.IsWithin(mount.Path, real) && !MountPoint.IsCover(mount))
            .Select(mount => mount.Path).Distinct(StringComparer.Ordinal),
    ];

    public static OwnerLookup LookUp(FolderOwner owner)
    {
        var id = owner.Name is not { } name ? null
            : owner.IsGroup ? SystemUserDirectory.FindGroup(name)?.Id
            : new SystemUserDirectory().FindUser(name)?.Id;
        return new OwnerLookup(owner, id, NameOf(owner));
    }

    public FolderSurvey Survey(string path, bool withDigest)
    {
        var real = KernelMounts.RealPath(path, followsUsers: true);
        var mounts = MountPointsIn(real);
        if (mounts.Count > 0) return new FolderSurvey(real) { Exists = true, IsFolder = true, IsComplete = true, MountPoints = mounts };
        var status = FileStatus.FindLink(real);
        if (status is not { IsFolder: true }) return new FolderSurvey(real) { Exists = status is not null, IsComplete = true };
        DescriptorLimit.Raise();
        using var digest = _digest = withDigest ? IncrementalHash.CreateHash(HashAlgorithmName.SHA256) : null;
        using var top = Inode.OpenFolder(real);
        var isComplete = Walk(top, TreePlace.Top(real));
        return new FolderSurvey(real)
        {
            Exists = true,
            IsFolder = true,
            IsComplete = isComplete,
            Files = Files,
            Bytes = Bytes,
            RecentBytes = _recentBytes,
            Owners = [.. _owners.OrderBy(owner => (owner.IsGroup, owner.Id)).Select(Named)],
            Digest = isComplete && digest is not null ? Convert.ToHexStringLower(digest.GetHashAndReset()) : null,
        };
    }

    private static FolderOwner Named(FolderOwner owner) => owner with { Name = NameOf(owner) };

    private static string? NameOf(FolderOwner owner) =>
        owner.IsGroup ? new SystemUserDirectory().FindGroupName(owner.Id) : new SystemUserDirectory().FindUser(owner.Id)?.Name;

    /// <summary>Returns whether it has reached the end.</summary>
    private bool Walk(Inode folder, TreePlace place)
    {
        AddOwners(folder, folder.Status);
        foreach (var name in folder.List())
        {
            var child = place.Below(name);
            try
            {
                Files++;
                if (!goesOn() || (folder.Find(name) is { } status && !Visit(folder, status, child))) return false;
            }
            catch (IOException error) when (error.HResult is InodeCalls.NoEntry or InodeCalls.NotAFolder or InodeCalls.IsALink)
            {
                // The service has removed or replaced it meanwhile.
            }
            catch (IOException error)
            {
                throw new KeeperException(Message.Of("volume-folder-unreadable", $"cannot read {child.Text:path}: {error.Message:reason}"));
            }
        }

        return true;
    }

    private bool Visit(Inode folder, in InodeStatus status, TreePlace place)
    {
        AddNumber(-place.Depth);
        AddNumber((long)status.Kind);
        _digest?.AppendData(place.Name);
        if (status.Kind == InodeKind.Folder)
        {
            using var inner = folder.OpenFolder(place.Name);
            return Walk(inner, place);
        }

        if (status.Links == 1 || _linked.Add(status.Identity))
        {
            Bytes += status.DataBytes;
            if (status.Changed >= _recent) _recentBytes += status.DataBytes;
        }

        if (OnlyCounts) return true;
        using var pinned = folder.Open(place.Name, InodeCalls.PathOnly);
        AddOwners(pinned, status);
        if (_digest is null) return true;
        if (status.Kind == InodeKind.Link) _digest.AppendData(folder.ReadLink(place.Name));
        if (status.Kind != InodeKind.Regular) return true;
        using var file = folder.OpenToRead(place.Name);
        return AddContent(file, status.Size, _digest);
    }

    private void AddOwners(Inode file, in InodeStatus status)
    {
        if (OnlyCounts) return;
        _owners.Add(new FolderOwner(IsGroup: false, status.User, Name: null));
        _owners.Add(new FolderOwner(IsGroup: true, status.Group, Name: null));
        _attributes.AddNamedInAcls(file, _owners);
    }

    /// <summary>Only blocks with something in them count, so a hole equals written zeros and need not be read.</summary>
    private bool AddContent(Inode file, long size, IncrementalHash digest)
    {
        AddNumber(size);
        for (long offset = 0; offset < size && file.NextData(offset, size).Start is var start && start < size; offset += _chunk.Length)
        {
            if (!goesOn()) return false;
            offset = start - (start % BlockSize);
            var chunk = file.Read(_chunk, offset);
            for (var index = 0; index < chunk.Length; index += BlockSize)
            {
                var block = chunk[index..Math.Min(index + BlockSize, chunk.Length)];
                if (!block.ContainsAnyExcept((byte)0)) continue;
                AddNumber(offset + index);
                digest.AppendData(block);
            }
        }

        return true;
    }

    private void AddNumber(long number)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, number);
        _digest?.AppendData(bytes);
    }
}
