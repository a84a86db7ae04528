using Mainstay.Manager.Core;
using Mainstay.Scheduler;
using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Predictions;

/// <summary>
/// Lets one random cluster live through losses and edits. It asks the product for a prediction before each of them,
/// and compares that with what the real manager cores then do.
/// </summary>
internal sealed class PredictionJudge
{
    private const int Rounds = 12;

    private readonly JudgedCluster _judged;
    private readonly Prng _random;
    private readonly HiddenDefects _defects;
    private readonly PredictorBlindness _blindness;
    private readonly EditTrial _edits;
    private readonly List<Setting> _settings;
    private Setting? _changed;

    public PredictionJudge(ulong seed, string? blindness = null, TextWriter? trace = null, bool needsUtilization = false)
    {
        _judged = new JudgedCluster(seed, trace, needsUtilization);
        _random = new Prng(seed, stream: 2);
        _defects = new HiddenDefects(_judged, new Prng(seed, stream: 3));
        _blindness = new PredictorBlindness(blindness);
        _edits = new EditTrial(_judged);
        _settings = Settings.For(_judged.Plans, Cluster.Nodes.Count)
            .FindAll(setting => !setting.IsHarmless && setting.Normal is not null);
    }

    /// <summary>What has passed so far, also in the cluster's own checkers.</summary>
    public ExcuseCounts Excused => Cluster.Excused;

    private SimCluster Cluster => _judged.Cluster;

    public List<Comparison> Run()
    {
        var comparisons = new List<Comparison>();
        for (var round = 0; round < Rounds; round++)
        {
            // A cluster that cannot act, or is still acting, has no state that a trial could be compared with.
            if (!Prepare() || !_judged.CanAct) break;
            if (Trial() is not { } comparison) continue;
            Cluster.Note($"COMPARED {comparison}");
            comparisons.Add(comparison);
            if (comparison.Excuse is { } excuse) Cluster.LetPass(excuse, comparison.Event);
        }

        foreach (var violation in Cluster.Violations) Cluster.LetPass(Excuses.FlawedCluster, violation);
        return comparisons;
    }

    /// <summary>Adds defects and brings hosts back. Says whether the cluster has come to rest.</summary>
    private bool Prepare()
    {
        if (_random.Below(4) == 0) _defects.Add();
        var canGoOn = _judged is { CanAct: true, Members.Count: > 1 } && Cluster.IsIdle();
        if (!canGoOn || _random.Below(4) > 0) Cluster.StartAll();
        return _judged.RunToRest();
    }

    private Comparison? Trial()
    {
        var members = _judged.Members;
        var cib = _blindness.Hide(members[0].Core.GetPredictionCib());
        var planning = new PlannerOptions { Now = Cluster.Time.EpochSeconds }.ForPrediction();
        var options = new ForecastOptions(planning, _blindness.Hide(_defects.Facts()));
        if (_random.Below(2) == 0)
        {
            var (title, change) = DrawEdit();
            Cluster.Note($"EDIT {title}");
            return _edits.Run(cib, options, title, change);
        }

        List<SimNode> lost = [Pick(members)];
        if (members.Count > 2 && _random.Below(6) == 0) lost.Add(Pick(members.FindAll(node => node != lost[0])));
        return new LossTrial(_judged, lost).Run(cib, options);
    }

    private (string Title, CibChange Change) DrawEdit()
    {
        if (_changed is { } earlier && _random.Below(3) > 0)
        {
            _changed = null;
            return ($"{earlier.Id}={earlier.Normal}", earlier.Write(earlier.Normal));
        }

        if (_random.Below(4) == 0) return DrawParameter();
        _changed = Pick(_settings);
        var value = Pick(_changed.Values);
        return ($"{_changed.Id}={value}", _changed.Write(value));
    }

    private (string Title, CibChange Change) DrawParameter()
    {
        var id = Pick(_judged.Plans.Services).Id;
        var name = Pick([SimAgentType.FixedParameter, SimAgentType.ReloadableParameter]);
        var xml = $"""
            <primitive id="{id}"><instance_attributes id="{id}-parameters">
              <nvpair id="{id}-{name}" name="{name}" value="{Cluster.Now}"/>
            </instance_attributes></primitive>
            """;
        var change = new CibChange { Operation = "modify", Scope = "resources", Client = "sim", Xml = xml };
        return ($"parameter {name} of {id}", change);
    }

    private T Pick<T>(IReadOnlyList<T> items) => items[_random.Below(items.Count)];
}
