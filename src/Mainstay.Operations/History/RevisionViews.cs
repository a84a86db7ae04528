using System.Globalization;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Records;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;

namespace Mainstay.Operations.History;

/// <summary>Says who changed what in the configuration, and when.</summary>
public static class RevisionViews
{
    private const int DefaultLimit = 20;

    /// <summary>The newest revisions, the newest first.</summary>
    public static IReadOnlyList<RevisionView> List(ApiSession session, string? limit)
    {
        var count = ParseLimit(limit);
        var log = new RevisionLog(session);
        var views = new List<RevisionView>();
        XDocument? before = null;
        foreach (var revision in log.NewestFirst)
        {
            var after = before ?? log.Read(revision);
            before = revision.Previous is { } previous ? log.Read(previous) : null;

            // Rolling work writes its progress at every step, which would push all other changes out of the list.
            if (views.Count > 0 && before is not null && IsOnlyProgress(before, after)) continue;
            if (before is not null && IsOnlyRestartMark(before, after)) continue;
            views.Add(Describe(revision, before, after));
            if (views.Count == count) break;
        }

        InsertForks(views, log);
        return views;
    }

    /// <summary>One revision with its difference.</summary>
    public static RevisionView One(ApiSession session, string name)
    {
        var log = new RevisionLog(session);
        if (log.FindFork(name) is { } fork)
        {
            var (dropped, common) = log.Read(fork);
            return Describe(fork, log) with { Difference = Difference(session, dropped, common) };
        }

        var revision = log.Find(name);
        var after = log.Read(revision);
        if (revision.Previous is not { } previous) return Describe(revision, before: null, after);
        var before = log.Read(previous);
        return Describe(revision, before, after) with { Difference = Difference(session, before, after) };
    }

    private static string Difference(ApiSession session, XDocument before, XDocument after) =>
        DifferenceViews.Lines(session, ConfigurationViews.Masked(before.Root!), ConfigurationViews.Masked(after.Root!));

    /// <summary>An open fork comes first, so that it is not overlooked. A settled one stands where the histories have parted.</summary>
    private static void InsertForks(List<RevisionView> views, RevisionLog log)
    {
        foreach (var fork in log.ListForks())
        {
            var index = fork.IsSettled ? views.FindIndex(view => view.Revision == fork.Common) : 0;
            if (index >= 0) views.Insert(index, Describe(fork, log));
        }
    }

    private static RevisionView Describe(ConfigurationFork fork, RevisionLog log)
    {
        var view = new RevisionView(fork.Name, fork.Time * 1000, User: null, fork.Node, Client: null, fork.Last, IsSingleChange: false, [])
        {
            Fork = new ForkView(fork.Common, fork.IsSettled),
        };
        if (!log.Keeps(fork)) return view;
        var (before, after) = log.Read(fork);
        return view with { Objects = Objects(before, after) };
    }

    private static bool IsOnlyRestartMark(XDocument before, XDocument after)
    {
        if (ReservedRecords.RestartMarks(before).Count() == ReservedRecords.RestartMarks(after).Count()) return false;
        return XNode.DeepEquals(Unmarked(before), Unmarked(after));

        static XElement Unmarked(XDocument cib)
        {
            var configuration = new XElement(CibTree.Configuration(cib));
            RestartMark.All(configuration).Remove();
            return configuration;
        }
    }

    private static bool IsOnlyProgress(XDocument before, XDocument after)
    {
        var earlier = CibTree.Configuration(before);
        var later = CibTree.Configuration(after);
        if (Progress(earlier)?.Value is not { } oldValue || Progress(later)?.Value is not { } newValue) return false;
        if (oldValue == newValue || RoutineOf(before, after) is { IsFirst: true }) return false;
        var advanced = new XElement(earlier);
        Progress(advanced)!.Value = newValue;
        return XNode.DeepEquals(advanced, later);
    }

    private static RoutineMark? RoutineOf(XDocument before, XDocument after)
    {
        if (Progress(CibTree.Configuration(before))?.Value == Progress(CibTree.Configuration(after))?.Value)
        {
            return null;
        }

        try
        {
            if (RoutineStore.Read(after) is not { } routine) return null;
            var isFirst = RoutineStore.Read(before)?.Id != routine.Id;
            return new RoutineMark(routine.Id.ToString(), RoutinePlan.Command(routine.Kind), isFirst);
        }
        catch (CommandFailure)
        {
            // A damaged record is listed like any other property.
            return null;
        }
    }

    private static XAttribute? Progress(XElement configuration) => configuration.Elements("crm_config")
        .Descendants("nvpair")
        .FirstOrDefault(pair => pair.Text("name") == ReservedRecords.RoutineProperty)
        ?.Attribute("value");

    private static int ParseLimit(string? limit)
    {
        if (limit is null) return DefaultLimit;
        if (int.TryParse(limit, CultureInfo.InvariantCulture, out var count) && count > 0) return count;
        throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "revision-limit-invalid", $"'{limit:value}' is not a valid limit: give a whole number above 0"));
    }

    private static RevisionView Describe(StoredRevision revision, XDocument? before, XDocument after)
    {
        var root = after.Root!;
        var view = new RevisionView(
            revision.Name,
            LastWritten.Of(root)?.ToUnixTimeMilliseconds(),
            root.Text("update-user"),
            root.Text("update-origin"),
            root.Text("update-client"),
            revision.Previous?.Name,
            revision.IsSingleChange,
            before is null ? [] : Objects(before, after))
        {
            Routine = before is null ? null : RoutineOf(before, after),
        };

        // A write that only raises the version keeps the author and the time of the change before it.
        var hasOldStamp = before is not null
            && LastWritten.Of(before.Root!) == LastWritten.Of(root)
            && XNode.DeepEquals(CibTree.Configuration(before), CibTree.Configuration(after));
        return hasOldStamp ? view with { Time = null, User = null, Node = null, Client = null } : view;
    }

    private static List<ChangedObject> Objects(XDocument before, XDocument after)
    {
        var changes = new ObjectChanges(before, after);
        return
        [
            .. changes.Added.Select(element => Changed("created", element, [])),
            .. changes.Altered.Select(element => Altered(changes.Old(element)!, element)),
            .. changes.Removed.Select(element => Changed("deleted", element, [])),
        ];
    }

    private static ChangedObject Altered(XElement before, XElement after)
    {
        var changed = Changed("changed", after, Settings(before, after));
        if (changed.Settings is not [var name]) return changed;
        var value = Pairs(after).FirstOrDefault(pair => pair.Name == name).Value;
        var isOn = CibBoolean.Parse(value) == true;
        var isStopped = string.Equals(value, "Stopped", StringComparison.OrdinalIgnoreCase);
        var id = changed.Id;
        var summary = (changed.Kind, name) switch
        {
            ("node", "standby") when isOn => Message.Of("revision-standby", $"{id:node} was put into standby"),
            ("node", "standby") => Message.Of("revision-unstandby", $"the standby of {id:node} was ended"),
            ("node", "maintenance") when isOn =>
                Message.Of("revision-maintenance", $"{id:node} was put into maintenance"),
            ("node", "maintenance") => Message.Of("revision-unmaintenance", $"the maintenance of {id:node} was ended"),
            (_, "target-role") when isStopped && CibTree.IsResource(after) =>
                Message.Of("revision-disabled", $"{id:resource} was disabled"),
            (_, "target-role") when value is null or "Started" && CibTree.IsResource(after) =>
                Message.Of("revision-enabled", $"{id:resource} was enabled"),
            _ => null,
        };
        return changed with { Summary = summary };
    }

    private static ChangedObject Changed(string action, XElement element, IReadOnlyList<string> settings)
    {
        var id = element.Text("uname") ?? CrmObject.Name(element);
        return id.StartsWith(ReservedRecords.TrialPrefix, StringComparison.Ordinal)
            ? new ChangedObject(action, ChangedObject.TrialKind, id[ReservedRecords.TrialPrefix.Length..], [])
            : new ChangedObject(action, CrmObject.Word(element), id, settings);
    }

    private static List<string> Settings(XElement before, XElement after)
    {
        var pairs = Pairs(before).ToHashSet();
        pairs.SymmetricExceptWith(Pairs(after));
        return [.. pairs.Select(pair => pair.Name).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    private static IEnumerable<(string Name, string? Value)> Pairs(XElement element) => CrmObject.Parts(element)
        .Where(part => part.Name == "nvpair" && part.Text("name") is not null)
        .Select(pair => (pair.Text("name")!, pair.Text("value")));
}
