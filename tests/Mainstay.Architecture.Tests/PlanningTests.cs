using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary>docs/internals/architecture.md, "Planning".</summary>
public sealed class PlanningTests
{
    [Fact]
    public void Only_one_class_composes_the_schedulers_input() => Assert.Equal(["SchedulerInput"], FilesWith("forScheduler: true"));

    [Fact]
    public void The_coordinator_and_the_view_for_predictions_get_that_input() =>
        Assert.Equal(["ManagerCore.Coordinator", "ManagerCore.Views"], FilesWith(@"\bSchedulerInput\.Prepare\("));

    [Fact]
    public void The_coordinator_and_the_predictions_correct_graphs_with_the_same_class() =>
        Assert.Equal(["GraphRun", "PredictionOptions"], FilesWith(@"\bGraphCorrections\.Apply\("));

    /// <summary>A tool with the deviations alone would lack the corrections.</summary>
    [Fact]
    public void Tools_plan_as_the_manager_only_through_PredictionOptions() =>
        Assert.Equal(["DirectPlanner", "PredictionOptions"], FilesWith(@"\.AsManager\(\)|\bCorrection = "));

    [Fact]
    public void Tools_ask_for_the_input_through_CibSource() => Assert.Equal(["CibLiveSource"], FilesWith(@"\.GetPredictionCibAsync\("));

    /// <summary>A new tool that plans must read its CIB with a method of <c>CibSource</c> that ends in <c>ForPrediction</c>.</summary>
    [Fact]
    public void Every_tool_that_plans_has_a_known_input()
    {
        string[] asking =
            ["ChangeEffects", "ChangeFollower", "LiveRoutineCluster", "ProtectionForecast", "RebuildPlanner", "SwitchoverForecast"];
        string[] loading = ["ClusterResilience"];

        // They get the input from the caller, which is a preview, an explanation or a simulation.
        string[] given = ["AssumedEvents", "NeedlessMoves", "PlannedCluster", "PlannedFuture", "Predictor", "SafetyCheck"];

        // They judge the CIB that the tools show, or one of Pacemaker.
        string[] plain =
        [
            "ChangeReach", "CibVerification", "KeptClone", "LossRules", "ScsiDiskUpdate", "SimulateBatch", "SimulateProfile",
            "TakeoverCib",
        ];
        var planning = FilesWith(
            @"\bPlanner\.Plan\(|\bClusterForecast\.Of\(|\bnew ResilienceCheck\(|\bSimulation\.Run\(",
            "src/Mainstay.Operations",
            "src/Mainstay.Cli",
            "src/Mainstay.Node",
            "src/Mainstay.Web");

        Assert.Equal(asking.Concat(loading).Concat(given).Concat(plain).Order(StringComparer.Ordinal), planning);
        Assert.Empty(asking.Except(FilesWith(@"\.(Read|WithStatus)ForPrediction\(|\.PredictionCibAt\(")));
        Assert.Empty(loading.Except(FilesWith(@"\bPlanningInput\.Load\(")));
        Assert.Empty(FilesWith(@"\bnew PlannedFuture\(").Except(FilesWith(@"\.WithStatusForPrediction\(")));
    }

    private static IEnumerable<string> FilesWith(string pattern, params string[] folders) => SourceTree
        .Sources(folders.Length > 0 ? folders : ["src"])
        .Where(file => Regex.IsMatch(string.Join('\n', SourceTree.Lines(file)), pattern))
        .Select(file => Path.GetFileNameWithoutExtension(file))
        .Order(StringComparer.Ordinal);
}
