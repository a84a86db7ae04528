using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Sync;

/// <summary>How a running service takes up its new files.</summary>
public enum ReloadChoice
{
    /// <summary>By a reload where that is enough, and otherwise by a restart.</summary>
    AsNeeded,

    /// <summary>Not at all.</summary>
    Never,

    /// <summary>By a restart.</summary>
    Restart,
}

/// <summary>What <c>sync</c> is asked for.</summary>
public sealed record SyncWish
{
    /// <summary>The node whose files win, or null for the one that has changed.</summary>
    public string? From { get; init; }

    /// <summary>Whether each node gets back the files that it had before the last sync.</summary>
    public bool IsRollback { get; init; }

    /// <summary>How the service takes up the files.</summary>
    public ReloadChoice Reload { get; init; }

    /// <summary>The changes of the list of files.</summary>
    public FileChoices Choices { get; init; } = FileChoices.None;
}
