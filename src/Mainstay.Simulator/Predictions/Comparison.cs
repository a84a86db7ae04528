using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Predictions;

/// <summary>How a prediction compares with what happened.</summary>
internal enum PredictionVerdict
{
    /// <summary>No harm was predicted, and none came.</summary>
    TrueSafe,

    /// <summary>Harm came, and all of it was predicted.</summary>
    TrueAlarm,

    /// <summary>Harm was predicted, and none came.</summary>
    FalseAlarm,

    /// <summary>The prediction named a doubt, and no more harm came than it listed.</summary>
    NeedlessDoubt,

    /// <summary>The prediction named a doubt, and more harm came than it listed.</summary>
    JustifiedDoubt,

    /// <summary>Harm was predicted without a doubt, but other harm came too.</summary>
    IncompleteAlarm,

    /// <summary>Neither harm nor a doubt was predicted, and harm came.</summary>
    FalseSafe,
}

/// <summary>One prediction beside what happened. Both list the harm in the same words.</summary>
internal sealed record Comparison(string Event, List<string> Predicted, bool HasDoubts, List<string> Happened)
{
    public const string NoRest = "no rest";

    public PredictionVerdict Verdict
    {
        get
        {
            var isSurprise = !Happened.TrueForAll(Predicted.Contains);
            if (HasDoubts) return isSurprise ? PredictionVerdict.JustifiedDoubt : PredictionVerdict.NeedlessDoubt;
            if (Predicted.Count == 0) return isSurprise ? PredictionVerdict.FalseSafe : PredictionVerdict.TrueSafe;
            if (isSurprise) return PredictionVerdict.IncompleteAlarm;
            return Happened.Count == 0 ? PredictionVerdict.FalseAlarm : PredictionVerdict.TrueAlarm;
        }
    }

    /// <summary>The excuse of a prediction that is wrong, and does not fail its campaign.</summary>
    public Excuse? Excuse => Verdict switch
    {
        PredictionVerdict.JustifiedDoubt => Excuses.DoubtedPrediction,
        PredictionVerdict.IncompleteAlarm => Excuses.IncompleteAlarm,
        PredictionVerdict.FalseAlarm => Excuses.FalseAlarm,
        _ => null,
    };

    public static string Fenced(string node) => $"{node} fenced";

    /// <summary>The harm to those of some nodes that no longer run.</summary>
    public static IEnumerable<string> Fenced(IEnumerable<SimNode> nodes) =>
        nodes.Where(node => !node.IsRunning).Select(node => Fenced(node.Name));

    public override string ToString() =>
        $"{Verdict}: {Event}: predicted [{string.Join(", ", Predicted)}], happened [{string.Join(", ", Happened)}]";
}
