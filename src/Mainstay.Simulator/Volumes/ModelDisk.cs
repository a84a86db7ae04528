using Mainstay.Volumes.Core;

namespace Mainstay.Simulator.Volumes;

/// <summary>What lies on a backing device. Each set of blocks is a mask with one bit for each.</summary>
internal sealed class ModelDisk
{
    public const int Size = 8;
    public const int AllBlocks = (1 << Size) - 1;

    /// <summary>The number of the last write to each block.</summary>
    public int[] Blocks { get; private set; } = new int[Size];

    /// <summary>The blocks that have changed without a write.</summary>
    public int Flaws { get; set; }

    public bool HasMetaData { get; init; }

    public GenerationIds Ids { get; set; } = new(GenerationIds.Blank, 0, 0, 0);

    /// <summary>The last state while it was attached.</summary>
    public DiskState State { get; set; } = DiskState.Inconsistent;

    public int Bitmap { get; set; } = AllBlocks;

    public int ActivityLog { get; set; }

    /// <summary>Whether a primary was writing on it when it was last attached.</summary>
    public bool IsInUse { get; set; }

    public bool IsCrashedPrimary { get; set; }

    /// <summary>Whether DRBD takes the other disk for outdated or inconsistent, and so calls no handler before a promotion.</summary>
    public bool IsPeerOutdated { get; set; }

    /// <summary>Whether it alone has writes of an administrator who has promoted it by hand. Only the checker knows that.</summary>
    public bool HasWritesByHand { get; set; }

    /// <summary>Whether it comes from a snapshot, and has not been built anew. Only the checker knows that.</summary>
    public bool IsRestored { get; set; }

    public void Write(int block, int number)
    {
        Blocks[block] = number;
        Flaws &= ~(1 << block);
    }

    public ModelDisk Snapshot()
    {
        var copy = (ModelDisk)MemberwiseClone();
        copy.Blocks = [.. Blocks];
        copy.IsRestored = true;
        return copy;
    }
}
