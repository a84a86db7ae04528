using System.Xml.Linq;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Protection;

/// <summary>Asks the nodes about the data of a service, and makes the <see cref="DataPlan"/>. It changes nothing.</summary>
internal sealed class DataInquiry
{
    private const int SurveySeconds = 600;

    private readonly HostSession _session;
    private readonly ClusterFacts _cluster;
    private readonly XDocument _cib;
    private readonly VolumeHosts _hosts;
    private readonly Findings _findings;
    private readonly ProtectionWish _given;
    private readonly ProtectionWish _complete;
    private readonly PresentService? _service;
    private readonly string _volume;
    private readonly VolumeFacts? _facts;
    private List<string> _pair = [];
    private List<string> _running = [];
    private List<string> _moved = [];
    private List<FolderOnNode> _surveys = [];

    public DataInquiry(HostSession session, ClusterFacts cluster, XDocument cib, ProtectionWish given)
    {
        (_session, _cluster, _cib, _given) = (session, cluster, cib, given);
        _hosts = new VolumeHosts(session);
        _findings = new Findings(session);
        (_complete, _service) = Inquiry.Complete(given);
        Present = new ServiceVolume(cib, Group);
        _volume = given.Data?.Volume ?? Present.Volume?.Name ?? $"{Group}-data";
        if (!HasWork) return;
        _facts = VolumeFacts.ReadAll(session.Context).Find(facts => facts.Volume.Name == _volume);
    }

    public string Group => _complete.Name!;

    public ServiceVolume Present { get; }

    // A service that returns to the cluster must not run without the folders that it has left there.
    private bool HasWork => _given.Data is not null || Present is { WasReleased: true, Volume: not null };

    private ProtectionInquiry Inquiry => new(_session, _cluster, _cib);

    private List<string> Members => new FencingCoverage(_cluster).Nodes;

    private string? Primary => _facts?.Primary?.Name;

    /// <summary>Looks at the folders. Returns the wish with the volume, its nodes, and the evident node of the data.</summary>
    /// <exception cref="CommandFailure">Something speaks against the wish.</exception>
    public ProtectionWish Complete()
    {
        if (!HasWork) return Present.Volume is { } own ? _given with { Nodes = NodesWithin(own) } : _given;
        var named = _given.Data?.Folders ?? [];
        List<string> folders = [.. Present.Folders.Select(folder => folder.Directory).Union(named, StringComparer.Ordinal)];
        CheckVolume(folders);
        _pair = ChoosePair();
        foreach (var problem in FolderChecks.OfRivals(folders, _cib, Present.Folders)) _findings.Add(problem);
        _findings.StopIfAny();
        var wish = _given with
        {
            Data = (_given.Data ?? new([])) with { Folders = folders, Volume = _volume },

            // Without a limit, the service follows a volume whose node is replaced.
            Nodes = Members.Count > _pair.Count || _given.Nodes.Count > 0 || _service?.Nodes.Count > 0 ? _pair : [],
        };
        _running = Inquiry.FindCopies(wish, _service, _pair);
        if (_running.Count == 0 && _given.Nodes.Count == 0) RefuseCopyOutside(wish);
        _moved = _facts is null ? [] : new MovedFolders(_session, _volume).Among(folders);
        _surveys = [.. folders.Except(_moved, StringComparer.Ordinal).SelectMany(folder => Survey(folder, withDigest: false))];
        foreach (var problem in _surveys.Select(FolderChecks.OfPlace).OfType<Report>()) _findings.Add(problem);
        _findings.StopIfAny();
        return wish with { From = wish.From ?? FindEvidentHome() };
    }

    /// <summary>Makes the plan, after <see cref="Complete"/>. Returns null if the wish is not about a volume.</summary>
    /// <param name="wish">The complete wish.</param>
    /// <param name="kept">The node on which the protection keeps the service, or null.</param>
    /// <exception cref="CommandFailure">Something speaks against the wish.</exception>
    public DataPlan? Plan(ProtectionWish wish, string? kept)
    {
        if (wish.Data is not { } data) return null;
        var home = kept ?? wish.From ?? _running.FirstOrDefault() ?? _pair.Find(node => node == _cluster.Status?.Node) ?? _pair[0];
        CheckHome(home);
        var other = _pair.First(node => node != home);
        var moving = _surveys.FindAll(folder => folder.Node == home);
        foreach (var folder in moving) CheckFolder(folder, _surveys.First(copy => copy.Path == folder.Path && copy.Node == other));
        CheckReturningFolders(home);
        CheckOwners(moving, home, other);
        CheckOtherServices(moving);
        if (moving.Count > 0) CheckUsers(home);
        _findings.StopIfAny();
        var creation = DataVolume.Plan(_session, data, _facts, [home, other], moving);
        var clashes = creation is null ? [] : FolderChecks.OfVolume(data.Folders, _volume, creation.Planned.Settings).ToList();
        if (clashes.Count > 0) throw new CommandFailure(clashes);
        if ((creation?.Planned.UsableBytes ?? _facts?.View().Bytes) is { } bytes && moving.Count > 0 && bytes < DataPlan.LeastBytes(moving))
        {
            throw TooSmall(bytes, moving);
        }

        return new DataPlan(Group, _volume, home, other, Present)
        {
            Moving = moving,
            Moved = _moved,
            SetAside = [.. _surveys.Where(folder => folder.Node == other && folder.HasData).Select(folder => folder.Path)],
            Creation = creation,
            IsRunning = _running.Contains(home),
        };
    }

    private CommandFailure TooSmall(long bytes, List<FolderOnNode> moving)
    {
        var (has, needs) = (VolumeSize.Format(bytes), VolumeSize.Format(DataPlan.LeastBytes(moving)));
        return _facts is null
            ? CommandFailure.Of(
                "protect-data-too-large", $"the data needs {needs:needed}, and the volume would have {has:size}: make it larger")
            : CommandFailure.Of(
                "protect-volume-too-small",
                $"the data needs {needs:needed}, and {_volume:volume} has {has:size}: run 'mainstay volume resize {_volume:_}' first");
    }

    private IReadOnlyList<string> NodesWithin(ConfiguredVolume volume)
    {
        var isForAll = _given.Nodes.Count > 0 && _complete.Nodes.Count == 0;
        if (isForAll) return Members.Count > volume.Nodes.Count ? volume.Nodes : _given.Nodes;

        // A rebuild may have put a copy on another node.
        if (_complete.Nodes.Except(volume.Nodes, StringComparer.Ordinal).FirstOrDefault() is not { } stranger) return _given.Nodes;
        return _given.Nodes.Count == 0 ? volume.Nodes : throw NoCopyOn(stranger, volume.Name, volume.Nodes);
    }

    private static CommandFailure NoCopyOn(string node, string volume, IReadOnlyList<string> nodes) => CommandFailure.Of(
        "protect-node-without-copy",
        $"{node:node} has no copy of the volume {volume:volume}: the service can run only on {Message.Join(ListStyle.And, nodes):nodes}");

    private void CheckVolume(List<string> folders)
    {
        if (Present.Volume is { } own && own.Name != _volume)
        {
            throw CommandFailure.Of(
                "protect-other-volume", $"{Group:group} has the volume {own.Name:volume}, and can have only one: leave --volume out");
        }

        if (!KeeperNames.IsValid(_volume))
        {
            throw CommandFailure.Of(
                "protect-volume-name-invalid",
                $"'{_volume:id}' cannot name a volume: give --volume with at most {KeeperNames.LengthMax:limit} letters and digits");
        }

        if (_facts is not null || _given.Data is { RequestFor: not null, Volume: not null }) return;
        if (_given.Data?.Volume is not null) throw ConfiguredVolume.NotFound(_volume);
        if (folders.Count > 0) return;
        throw CommandFailure.Of("protect-data-unnamed", "the options for a new volume need --data with the folders that move into it");
    }

    private List<string> ChoosePair()
    {
        List<string> named = _given.Nodes.Count > 0 ? [.. _complete.Nodes.Distinct(StringComparer.Ordinal)] : [];
        if (_facts?.Volume is { } volume && named.Except(volume.Nodes, StringComparer.Ordinal).FirstOrDefault() is { } stranger)
        {
            throw NoCopyOn(stranger, _volume, volume.Nodes);
        }

        var request = _given.Data?.RequestFor?.Invoke(_volume);
        List<string> ofOptions = [.. (request?.Storage?.ByNode.Keys ?? []).Union(request?.Addresses.Keys ?? [], StringComparer.Ordinal)];
        IReadOnlyList<string>?[] sources = [named, _facts?.Volume.Nodes, ofOptions.Count > 1 ? ofOptions : null, _complete.Nodes, Members];
        var pair = sources.First(nodes => nodes is { Count: > 0 })!;
        if (pair.Count == 2) return Inquiry.ChooseNodes(_complete with { Nodes = pair });
        throw CommandFailure.Of(
            "protect-data-needs-pair", "a volume lies on exactly two nodes: name them in --nodes, with the one that has the data");
    }

    // The cluster would start a second copy beside the one in use.
    private void RefuseCopyOutside(ProtectionWish wish)
    {
        var others = _cluster.Members.Select(node => node.Name).Except(_pair, StringComparer.Ordinal);
        if (Inquiry.FindCopies(wish, _service, [.. others]) is [var node, ..]) throw NoCopyOn(node, _volume, _pair);
    }

    private List<FolderOnNode> Survey(string folder, bool withDigest)
    {
        var answers = _hosts.Ask(_pair, _ => new SurveyFolder(_volume, folder, withDigest, SurveySeconds));
        return [.. _pair.Zip(answers, (node, answer) => new FolderOnNode(folder, node, answer.Survey!))];
    }

    // Of several copies of a service, the one with the data is in use.
    private string? FindEvidentHome()
    {
        var holders = _surveys.Where(folder => folder.HasData).Select(folder => folder.Node).Distinct(StringComparer.Ordinal).ToList();
        string?[] choices = [Present.AwaitedOn, _moved.Count > 0 ? Primary : null, holders is [var only] ? only : null, Primary];
        return choices.OfType<string>().FirstOrDefault(node => _running.Count == 0 || _running.Contains(node));
    }

    private void CheckHome(string home)
    {
        if (!_pair.Contains(home)) throw NoCopyOn(home, _volume, _pair);
        if (_service is not null && _surveys.Count > 0 && _given.From is { } named && named != home)
        {
            throw CommandFailure.Of(
                "protect-data-runs-elsewhere",
                $"the service runs on {home:node}: to take the data of {named:other}, "
                + $"run 'mainstay resource move {Group:group} {named:_}' first");
        }

        var members = ResourceStatus.Find(_cluster.State, Group).SelectMany(ResourceStatus.Primitives);
        if (_service is not null && members.Any(member => !member.IsManaged))
        {
            throw CommandFailure.Of(
                "protect-change-unmanaged", $"the cluster does not manage {Group:group} now: end the maintenance, and repeat this");
        }

        // A volume that an interrupted command has added may not be promoted yet.
        if (_facts is null || (Primary ?? _facts.Record?.Owner) == home) return;
        throw DataMove.PrimaryElsewhere(_volume, home);
    }

    private void CheckFolder(FolderOnNode home, FolderOnNode other)
    {
        if (!home.Survey.Exists) _findings.Add(FolderChecks.Missing(home));

        // An interrupted command has made the choice, and the service has written since.
        if (!home.Survey.Exists || !other.HasData || _given.From is not null || Present.AwaitedOn == home.Node) return;
        var copies = home.Survey.Files == other.Survey.Files ? Survey(home.Path, withDigest: true) : [home, other];
        if (FolderChecks.NeedsChoice(copies.First(copy => copy.Node == home.Node), copies.First(copy => copy.Node == other.Node)))
        {
            _findings.Add(FolderChecks.Differs(home, other));
        }
    }

    // A folder whose member was deleted may have been filled again, and the service may have written there since.
    private void CheckReturningFolders(string home)
    {
        foreach (var folder in _moved.Except(Present.Folders.Select(member => member.Directory), StringComparer.Ordinal))
        {
            var survey = _hosts.Ask(home, new SurveyFolder(_volume, folder, LimitSeconds: 1)).Survey!;
            var problem = FolderChecks.OfReturn(new FolderOnNode(folder, home, survey), _facts!.Volume);
            if (problem is not null) _findings.Add(problem);
        }
    }

    private void CheckOwners(List<FolderOnNode> moving, string home, string other)
    {
        if (moving.SelectMany(folder => folder.Survey.Owners).Distinct().ToList() is not [_, ..] owners) return;
        var lookups = _hosts.Ask(other, new LookUpOwners(_volume, owners)).Accounts!;
        foreach (var problem in FolderOwners.OfOwners(lookups, home, other)) _findings.Add(problem);
    }

    private void CheckOtherServices(List<FolderOnNode> moving)
    {
        if (moving.Count == 0) return;
        var calls = new ServiceFileCalls(_session);
        foreach (var service in FileService.AllOf(_cluster).Where(service => service is { Home: not null, IsDatabase: false }))
        {
            if (service.Name == Group) continue;
            var report = Peers.Try(service.Home!, node => calls.Look(node, service.Subject, list: null)).Value;
            var problems = from place in report?.Snapshot.List.LocalData() ?? []
                           from folder in moving
                           where place.Evidence == DataEvidence.Certain && FolderChecks.Overlap(place.Path, folder.Path)
                           select FolderChecks.Taken(folder.Path, place.Path, service.Name);
            foreach (var problem in problems) _findings.Add(problem);
        }
    }

    // A container's processes lie outside its unit, and yet end with it. The move itself looks again after the stop.
    private void CheckUsers(string home)
    {
        var units = Inquiry.Select(_complete, _service, [home], home);
        foreach (var (path, node, _) in _surveys.Where(folder => folder.Survey.Exists))
        {
            if (_hosts.Ask(node, new FindOutsiders(_volume, path, [.. units.Members, .. units.Jobs])).Outsiders is not { } users) continue;
            var problem = Report.Error(
                "protect-data-in-use",
                $"processes outside the service use {path:path} on {node:node}: end {users:processes}, or name their units too");
            _findings.Add(problem, isOverridable: true);
        }
    }
}
