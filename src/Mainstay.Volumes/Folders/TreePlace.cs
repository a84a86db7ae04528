namespace Mainstay.Volumes.Folders;

/// <summary>A name in a tree. The names of one folder share the way to it.</summary>
internal sealed class TreePlace(TreePlace? parent, byte[] name)
{
    /// <summary>Each level takes some stack and two descriptors, and any user of a share can make levels.</summary>
    private const int DepthMax = 1000;

    /// <summary>The folder; null for the top of the tree, whose name is its path.</summary>
    public TreePlace? Parent => parent;

    public byte[] Name => name;

    public int Depth { get; } = (parent?.Depth ?? -1) + 1;

    /// <summary>The path for a message, without the middle of a very long one.</summary>
    public string Text
    {
        get
        {
            const int Shown = 200;
            var path = parent is null ? Inode.Text(name) : $"{parent.Text}/{Inode.Text(name)}";
            return path.Length > 2 * Shown ? $"{path[..Shown]}...{path[^Shown..]}" : path;
        }
    }

    public static TreePlace Top(string path) => new(parent: null, Inode.Name(path));

    public TreePlace Below(byte[] child) => Depth < DepthMax ? new TreePlace(this, child) : throw new KeeperException(
        Message.Of("volume-folder-too-deep", $"{Text:path} lies more than {DepthMax:most} folders deep: move or delete it"));

    /// <summary>Opens this folder in a tree.</summary>
    public Inode OpenIn(Inode top)
    {
        if (parent is null) return top.OpenFolder(".\0"u8);
        using var above = parent.OpenIn(top);
        return above.OpenFolder(name);
    }
}
