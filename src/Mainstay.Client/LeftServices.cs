namespace Mainstay.Client;

/// <summary>Why services may run on a host whose manager has ended.</summary>
public enum LeftServicesCause
{
    /// <summary>The manager has not finished an orderly stop.</summary>
    Unfinished,

    /// <summary>An administrator has killed the daemons.</summary>
    Killed,

    /// <summary>The cluster has fenced the node, but the host still runs.</summary>
    Fenced,

    /// <summary>An agent has failed to stop its service.</summary>
    Blocked,

    /// <summary>The stop is finished, and has left the services that the cluster must not touch.</summary>
    Unmanaged,
}

/// <summary>
/// A note that services may run on this host. A manager writes it when it starts, and removes it when it has stopped them all,
/// so a crash leaves it behind. It lies in the run folder, because a boot ends the services too.
/// </summary>
/// <param name="Cause">The first line of the file.</param>
/// <param name="Resources">The further lines: the resources, as far as they are known.</param>
public sealed record LeftServices(LeftServicesCause Cause, IReadOnlyList<string> Resources)
{
    /// <summary>The note of a manager that still runs, or that has crashed.</summary>
    public static LeftServices Unfinished { get; } = new(LeftServicesCause.Unfinished, []);

    /// <summary>The path of the note.</summary>
    public static string FileIn(string runDirectory) => Path.Combine(runDirectory, "left-services");

    /// <summary>The note; null if there is none. An empty or unreadable note counts as <see cref="Unfinished"/>.</summary>
    public static LeftServices? Read(string runDirectory)
    {
        if (!File.Exists(FileIn(runDirectory))) return null;
        try
        {
            var lines = File.ReadAllLines(FileIn(runDirectory));
            return Enum.TryParse<LeftServicesCause>(lines.FirstOrDefault(), out var cause) ? new(cause, lines[1..]) : Unfinished;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return Unfinished;
        }
    }

    /// <summary>Writes a note; null removes it.</summary>
    public static void Write(string runDirectory, LeftServices? note)
    {
        try
        {
            if (note is null) File.Delete(FileIn(runDirectory));
            else File.WriteAllLines(FileIn(runDirectory), note.Resources.Prepend(note.Cause.ToString()));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full folder must not end the manager. It leaves an empty file, which errs on the safe side.
        }
    }
}
