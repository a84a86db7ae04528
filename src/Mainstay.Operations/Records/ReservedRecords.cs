using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Records;

/// <summary>
/// All records that Mainstay keeps in the user's configuration. Managers of earlier releases replicate nothing else, so they
/// have to stay there. Export, pruning, undo, history, backup and takeover ask this class what to treat specially.
/// </summary>
internal static class ReservedRecords
{
    /// <summary>The cluster property with the plan and the progress of the latest routine.</summary>
    public const string RoutineProperty = "mainstay-routine";

    /// <summary>The cluster property with the schedule of drills.</summary>
    public const string ScheduleProperty = "mainstay-drill-schedule";

    /// <summary>How the ids of a routine's temporary constraints begin.</summary>
    public const string ConstraintPrefix = "mainstay-routine-";

    /// <summary>How the property of an unconfirmed change and its set are named. The manager reads these too.</summary>
    public const string TrialPrefix = TrialRecord.Prefix;

    /// <summary>The node attribute in which a drill records its success, in seconds since 1970.</summary>
    public const string ProofAttribute = "mainstay-fence-proven";

    /// <summary>The node attribute with the time of that drill, a dash, and a digest of the node's fence devices.</summary>
    public const string ProofSettingsAttribute = "mainstay-fence-settings";

    /// <summary>The node attribute with the time of that drill, a dash, and the device that has fenced the node.</summary>
    public const string ProofDeviceAttribute = "mainstay-fence-device";

    /// <summary>The node attribute that a drill sets before it fences, and removes when it has passed.</summary>
    public const string UnprovenAttribute = "mainstay-drill-not-passed";

    /// <summary>How the property of an accepted health finding is named.</summary>
    public const string AcceptedPrefix = "mainstay-accepted-";

    /// <summary>The node attribute that says when a reinstalled host came back, in seconds since 1970.</summary>
    public const string ReinstalledAttribute = "mainstay-reinstalled";

    /// <summary>Whether a cluster property is one of these records. An export leaves it out, and pruning keeps it.</summary>
    public static bool IsProperty(string name) =>
        name is RoutineProperty or ScheduleProperty
        || name.StartsWith(TrialPrefix, StringComparison.Ordinal)
        || name.StartsWith(AcceptedPrefix, StringComparison.Ordinal);

    /// <summary>The temporary constraints of a routine.</summary>
    public static IEnumerable<XElement> Constraints(XDocument cib) => CibTree.Configuration(cib).Elements("constraints").Elements()
        .Where(constraint => CibTree.Id(constraint).StartsWith(ConstraintPrefix, StringComparison.Ordinal));

    /// <summary>The property sets of the changes that wait for confirmation.</summary>
    public static IEnumerable<XElement> Trials(XDocument cib) => TrialRecord.All(cib.Root!).Select(trial => trial.FindIn(cib.Root!)!);

    /// <summary>The property sets with which restarts mark their stops.</summary>
    public static IEnumerable<XElement> RestartMarks(XDocument cib) => RestartMark.All(CibTree.Configuration(cib));

    /// <summary>The attributes in which drills have recorded a fencing of some nodes.</summary>
    public static IEnumerable<XElement> Proofs(IEnumerable<XElement> nodes) =>
        nodes.Descendants("nvpair").Where(pair => pair.Text("name") is ProofAttribute or ProofSettingsAttribute or ProofDeviceAttribute);

    /// <summary>Whether a change has touched the routine, the schedule or the temporary constraints.</summary>
    public static bool AreRoutinesTouched(XDocument before, XDocument after) =>
        RoutineEdits.Property(before, RoutineProperty) != RoutineEdits.Property(after, RoutineProperty)
        || RoutineEdits.Property(before, ScheduleProperty) != RoutineEdits.Property(after, ScheduleProperty)
        || !Constraints(before).Select(CibTree.Id).SequenceEqual(Constraints(after).Select(CibTree.Id), StringComparer.Ordinal);

    /// <summary>Removes the records that would be wrong on restored hosts: the routine with its effects, and the proofs.</summary>
    public static void RemoveForBackup(XDocument cib)
    {
        if (RoutineStore.Read(cib) is { } routine)
        {
            if (routine.IsOpen) RoutineEdits.EndStandby(routine, cib);
            RoutineEdits.SetProperty(cib, RoutineProperty, "");
        }

        Constraints(cib).Remove();
        Proofs(CibTree.Nodes(cib)).Remove();
    }
}
