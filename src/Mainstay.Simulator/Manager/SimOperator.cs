using System.Globalization;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager;

/// <summary>The people and programs around a cluster: they change its configuration and attributes, and put things right again.</summary>
internal sealed class SimOperator
{
    private const int RetryMs = 500;

    private readonly SimCluster _cluster;
    private readonly Prng _random;
    private readonly List<Setting> _settings;
    private readonly SortedSet<string> _standby = new(StringComparer.Ordinal);
    private List<StoredConfiguration> _knownForks = [];
    private long _token;
    private bool _hasLostRevisionsSinceCheck;
    private int _minorityStoresAtCheck;

    public SimOperator(SimCluster cluster, List<Setting> settings, string configuration, Prng random)
    {
        _cluster = cluster;
        _random = random;
        _settings = settings;
        foreach (var setting in settings) setting.Load(configuration);
    }

    /// <summary>Changes made.</summary>
    public int ChangeCount { get; private set; }

    /// <summary>Nobody is changing anything, and nothing is out of the ordinary.</summary>
    public bool IsContent =>
        _settings.TrueForAll(setting => setting.IsHarmless ? !setting.IsBusy : setting.IsNormal)
        && _standby.Count == 0
        && InStandby().Count == 0;

    /// <summary>One change of anything.</summary>
    public void Change()
    {
        ChangeCount++;
        if (Anyone() is not { } node) return;
        switch (_random.Below(10))
        {
            case 0 or 1:
                var colour = _random.Below(1000).ToString(CultureInfo.InvariantCulture);
                SetAttribute(node, node.Name, "colour", colour, harmless: true);
                break;
            case 2:
                PutInStandby(node, _cluster.Nodes[_random.Below(_cluster.Nodes.Count)].Name);
                break;
            case 3:
                CleanUp(node, isRefresh: _random.Below(2) == 0);
                break;
            default:
                ChangeSetting(node);
                break;
        }
    }

    /// <summary>Puts a node into standby until its next start.</summary>
    public void PutInStandby(string target)
    {
        if (Anyone() is { } node) PutInStandby(node, target);
    }

    /// <summary>Cleans all resources up on all nodes.</summary>
    public void CleanUp(bool isRefresh)
    {
        if (Anyone() is { } node) CleanUp(node, isRefresh);
    }

    /// <summary>Changes one of the settings.</summary>
    public void ChangeSetting()
    {
        if (Anyone() is { } node) ChangeSetting(node);
    }

    /// <summary>Changes the setting with this id.</summary>
    public void ChangeSetting(string id)
    {
        if (Anyone() is { } node) ChangeSetting(node, _settings.Single(setting => setting.Id == id));
    }

    /// <summary>Takes the cluster, a node or a resource out of the cluster's hands. Returns the id of the setting.</summary>
    public string? Unmanage()
    {
        var switches = _settings.FindAll(setting =>
            setting.Id.Contains("maintenance", StringComparison.Ordinal) || setting.Id.EndsWith("is-managed", StringComparison.Ordinal));
        var chosen = _random.Below(3) == 0 ? switches[0] : switches[_random.Below(switches.Count)];
        if (Anyone() is not { } node) return null;
        Set(node, chosen, chosen.Values.First(value => value != chosen.Normal));
        return chosen.Id;
    }

    /// <summary>Gives the setting with this id its usual value.</summary>
    public void Restore(string id)
    {
        var setting = _settings.Single(setting => setting.Id == id);
        if (Anyone() is { } node) Set(node, setting, setting.Normal);
    }

    /// <summary>Deletes the element of the setting with this id.</summary>
    public void Delete(string id)
    {
        if (Anyone() is { } node) Set(node, _settings.Single(setting => setting.Id == id), value: null);
    }

    /// <summary>Disks have gone back in time. A change may be lost unnoticed only if no disk still knows it as committed.</summary>
    public void NoteLostRevisions()
    {
        _hasLostRevisionsSinceCheck = true;
        var disks = _cluster.Nodes.Select(node => node.Disk).OfType<StoredConfiguration>().ToList();
        var committed = disks.FindAll(disk => disk.Ancestry?.Newest == disk.Ancestry?.Committed);
        foreach (var setting in _settings)
        {
            // A disk from before the last two changes has the acknowledged value by chance. A later disk outranks it.
            bool HasKnown(StoredConfiguration disk) => setting.Allows(disk.Xml, out var found) && found == setting.Known;
            var outdatedUntil = disks.Where(disk => !setting.Allows(disk.Xml, out _)).Select(EpochOf).DefaultIfEmpty(-1).Max();
            var isKept = committed.Exists(disk => HasKnown(disk) && EpochOf(disk) > outdatedUntil);
            if (isKept) continue;
            disks.ForEach(disk => setting.Doubt(disk.Xml, Excuses.ChangeLostWithDisks));

            // A hung manager may have received an earlier change that is on no disk yet.
            if (_cluster.Nodes.Exists(node => node.IsHung)) setting.DoubtPrevious(Excuses.ChangeLostWithDisks);
        }
    }

    /// <summary>A change that concerns no resource.</summary>
    public void Touch()
    {
        ChangeCount++;
        if (Anyone() is not { } node) return;
        if (_random.Below(2) == 0)
        {
            SetAttribute(node, node.Name, "colour", _random.Below(1000).ToString(CultureInfo.InvariantCulture), harmless: true);
            return;
        }

        var tokens = _settings.FindAll(setting => setting.IsHarmless);
        Set(node, tokens[_random.Below(tokens.Count)], NextToken());
    }

    /// <summary>Puts back what is not as in good days; to be called again until <see cref="IsContent"/>.</summary>
    public void Restore()
    {
        if (Anyone() is not { } node) return;
        foreach (var setting in _settings)
        {
            if (!setting.IsHarmless && !setting.IsBusy && !setting.IsNormal) Set(node, setting, setting.Normal);
        }

        // A node that was away when it was told to leave standby comes back with its own word.
        foreach (var name in _standby.Concat(InStandby()).Distinct(StringComparer.Ordinal).ToList())
        {
            SetAttribute(node, name, "standby", value: null, harmless: false, () => _standby.Remove(name));
        }
    }

    /// <summary>
    /// CIB-1: what was acknowledged is there, on every node. If a minority of the managers has taken changes since the last check, or
    /// a disk has lost revisions since then, it may instead be in the copy of a reported fork. Otherwise no node may report a new fork.
    /// </summary>
    public void Check()
    {
        var forks = _cluster.Nodes.SelectMany(node => node.Forks).ToList();
        var newForks = forks.Except(_knownForks).ToList();
        _knownForks = forks;
        if (TakeForkExcuse() is { } excuse) newForks.ForEach(_ => _cluster.LetPass(excuse, "a node reports a fork"));
        else if (newForks.Count > 0) _cluster.Violate("CIB-1", "a node reports a fork, although only majorities have taken changes");
        foreach (var node in _cluster.Nodes)
        {
            if (!node.IsRunning || node.IsHung || node.Core is not { Mode: ReplicaMode.Member, State: { } state }) continue;
            var xml = state.Configuration.ToXml();
            foreach (var setting in _settings)
            {
                CountUndoneChange(setting, xml);
                if (setting.Allows(xml, out var found)) continue;
                if (!TryAcceptFork(setting, xml, node, newForks)) _cluster.Violate("CIB-1", LossOf(setting, found, node));
            }
        }
    }

    /// <summary>
    /// Reads the forks that nodes have reported since the last check. A fork may have taken the end of a maintenance
    /// with it, and the operator then has to give that order again.
    /// </summary>
    public void ReadForks()
    {
        var newForks = _cluster.Nodes.SelectMany(node => node.Forks).Except(_knownForks).ToList();
        if (newForks.Count == 0 || !_cluster.IsIdle()) return;
        if (_cluster.Nodes.Find(node => node.IsRunning) is not { Core.State: { } state } node) return;
        var xml = state.Configuration.ToXml();
        foreach (var setting in _settings.Where(setting => !setting.Allows(xml, out _)))
        {
            TryAcceptFork(setting, xml, node, newForks);
        }
    }

    private bool TryAcceptFork(Setting setting, string xml, SimNode node, List<StoredConfiguration> forks)
    {
        if (!forks.Exists(fork => setting.Allows(fork.Xml, out _))) return false;
        setting.Allows(xml, out var found);
        _cluster.LetPass(Excuses.ChangeInFork, LossOf(setting, found, node));
        setting.Load(xml);
        return true;
    }

    private static long EpochOf(StoredConfiguration disk) => CibVersion.OfPrinted(disk.Xml).Epoch;

    private static string LossOf(Setting setting, string? found, SimNode node) =>
        $"{setting.Id} is '{found}' on {node.Name}, acknowledged was '{setting.Known}'";

    /// <summary>What excuses the forks since the last check, or null.</summary>
    private Excuse? TakeForkExcuse()
    {
        var minorityStores = _cluster.Nodes.Sum(node => node.MinorityStores);
        Excuse? excuse = null;
        if (_hasLostRevisionsSinceCheck) excuse = Excuses.ForkAfterLostRevisions;
        else if (minorityStores > _minorityStoresAtCheck) excuse = Excuses.ForkAfterMinority;
        _hasLostRevisionsSinceCheck = false;
        _minorityStoresAtCheck = minorityStores;
        return excuse;
    }

    private void CountUndoneChange(Setting setting, string xml)
    {
        if (!setting.MayBeUndone || setting.TakeExcuse(xml) is not { } excuse) return;
        _cluster.LetPass(excuse, $"{setting.Id} has lost the acknowledged value '{setting.Known}'");
    }

    /// <summary>Nodes that the cluster shows in standby until their next start.</summary>
    private List<string> InStandby() =>
    [
        .. _cluster.Nodes.Find(node => node.IsRunning && node.Core.Mode == ReplicaMode.Member)?.Core.GetAttributes()
            .Where(attribute => attribute.Name == "standby").Select(attribute => attribute.Node) ?? [],
    ];

    private SimNode? Anyone()
    {
        List<SimNode> able = [.. _cluster.Nodes.Where(node => node is { IsRunning: true, IsHung: false, IsPaused: false })];
        return able.Count > 0 ? able[_random.Below(able.Count)] : null;
    }

    private void PutInStandby(SimNode by, string target)
    {
        _standby.Add(target);
        _cluster.Notify(checker => checker.StandbyOrdered(target));
        SetAttribute(by, target, "standby", "true", harmless: false);
    }

    private void CleanUp(SimNode by, bool isRefresh)
    {
        _cluster.Note($"{(isRefresh ? "REFRESH" : "CLEAN UP")} through {by.Name}");
        _cluster.Disturb(Checkers.MigrationGrounds.Histories);
        by.Ask(
            id => new CleanUp(id, Resource: null, Node: null, Operation: null, IntervalMs: null, isRefresh),
            _ => _cluster.Disturb(Checkers.MigrationGrounds.Histories));
    }

    private void ChangeSetting(SimNode by) => ChangeSetting(by, _settings[_random.Below(_settings.Count)]);

    private void ChangeSetting(SimNode by, Setting setting)
    {
        Set(by, setting, setting.IsHarmless ? NextToken() : setting.Values[_random.Below(setting.Values.Length)]);
    }

    private string NextToken() => (++_token).ToString(CultureInfo.InvariantCulture);

    private void SetAttribute(SimNode by, string node, string name, string? value, bool harmless, Action? done = null)
    {
        _cluster.Note($"CHANGE {name}[{node}] = {value}");
        if (!harmless) _cluster.Disturb(node);
        var change = new AttributeChange { Name = name, Node = node, Value = value };
        by.Ask(id => new SetAttribute(id, change, DampeningMs: null), answer =>
        {
            if (!harmless) _cluster.Disturb(node);
            if (answer is Accepted or Refused { Code: AnswerCodes.NoSuch }) done?.Invoke();
        });
    }

    private void Set(SimNode node, Setting setting, string? value)
    {
        if (setting.IsBusy) return;

        // This change would hide from the next check that the one before it was undone.
        if (setting.MayBeUndone && node.Core is { Mode: ReplicaMode.Member, State: { Data.Quorum.IsQuorate: true } state })
        {
            CountUndoneChange(setting, state.Configuration.ToXml());
        }

        _cluster.Note($"CHANGE {setting.Id} = {value} through {node.Name}");
        if (!setting.IsHarmless) _cluster.Disturb(setting.Subject);
        foreach (var service in setting.Interrupts) _cluster.Notify(checker => checker.InterruptionOrdered(service));
        if (setting.Id == Settings.Maintenance && value == "true") _cluster.Notify(static checker => checker.MaintenanceOrdered());
        setting.Ask(value, _cluster.Now);
        var run = node.Run;
        var attempt = setting.Attempt;
        var isUrgent = _cluster.Mutation == ManagerMutation.FencingRaceNotAwaited;
        node.Ask(id => new ChangeCib(id, setting.Write(value), IsDryRun: false) { IsUrgent = isUrgent }, answer =>
        {
            if (!setting.IsHarmless) _cluster.Disturb(setting.Subject);
            setting.Answer(value, answer, _cluster.Now);
            if (answer is CibChanged { Changed: false }) DoubtNewerDisks(node, setting);
            if (answer is Refused { Code: not (AnswerCodes.Disconnected or AnswerCodes.NoQuorum or AnswerCodes.InputOutput) } refused)
            {
                // Deleting what is not there is fine; nothing else here may be refused for its content.
                if (refused.Code != AnswerCodes.NoSuch) _cluster.Violate("CIB-0", $"{setting.Id} = {value}: {refused.Message}");
            }
        });
        Watch(node, run, setting, attempt, value);
    }

    /// <summary>
    /// A request that changes nothing stores no revision. An absent node with a newer configuration therefore returns with its own value.
    /// </summary>
    private void DoubtNewerDisks(SimNode answering, Setting setting)
    {
        if (answering.Disk is not { } own) return;
        var ancestry = own.Ancestry ?? Ancestry.Unknown(CibVersion.OfPrinted(own.Xml));
        var absent = _cluster.Nodes.Where(node => !node.IsInGroup || node.Component != answering.Component);
        foreach (var disk in absent.Select(node => node.Disk).OfType<StoredConfiguration>())
        {
            if (ancestry.Drops(disk.Ancestry) && !setting.Allows(disk.Xml, out _)) setting.Doubt(disk.Xml, Excuses.UnchangedRequestUndone);
        }
    }

    /// <summary>Who waits for an answer of a manager that has ended waits in vain.</summary>
    private void Watch(SimNode node, int run, Setting setting, int attempt, string? value) => _cluster.At(RetryMs, () =>
    {
        if (!setting.IsBusy || setting.Attempt != attempt) return;
        if (node.IsRunning && node.Run == run) Watch(node, run, setting, attempt, value);
        else setting.Answer(value, answer: null, _cluster.Now);
    });
}
