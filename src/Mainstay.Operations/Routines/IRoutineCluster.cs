using Mainstay.Operations.Records;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Routines;

/// <summary>What a routine asks of the running cluster.</summary>
public interface IRoutineCluster
{
    /// <summary>The nodes and services.</summary>
    RoutineView View();

    /// <summary>Whether no action runs or is due.</summary>
    bool IsSettled();

    /// <summary>The votes that are present.</summary>
    LiveFacts Votes();

    /// <summary>The top-level resources that would not run while a node is stopped.</summary>
    IReadOnlyList<LostService> LostWithout(string node);

    /// <summary>The volumes whose only complete copy is on a node, each with a sentence about that.</summary>
    IReadOnlyList<(string Volume, Message Reason)> OnlyCopiesOn(string node);

    /// <summary>Whether a service would run, or be promoted, nowhere if it were banned from its present node.</summary>
    bool WouldStopIfBanned(ServicePlace place);

    /// <summary>What is wrong with the cluster's health.</summary>
    IReadOnlyList<Surprise> Health();

    /// <summary>A sentence about each copy of a database or a volume that is still catching up by itself.</summary>
    IReadOnlyList<Message> CatchingUp();

    /// <summary>Has a node rebooted by fencing, and returns the name of the device.</summary>
    string Fence(string node);

    /// <summary>Lets time pass. It returns early if the caller gives up.</summary>
    void Pause(TimeSpan time);
}
