using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Local;
using Mainstay.Operations.Predictions;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Native;

/// <summary>Prints a prediction and its errors in the wording of <c>crm_simulate</c>.</summary>
internal static class PredictionOutput
{
    private const string Tool = "crm_simulate";

    /// <summary>Prints the prediction for the CIB that the context selects, and returns the exit code.</summary>
    public static int Print(ToolContext context, PredictionRequest request) =>
        ToolOutput.Run(context, Tool, (named, output) =>
        {
            var loaded = CibSource.Of(named).LoadForPrediction();
            return Print(named, loaded.Document ?? throw loaded.ToFailure(), request, output);
        });

    /// <summary>Prints the prediction for a CIB, and returns the exit code.</summary>
    public static int Print(ToolContext context, XDocument cib, PredictionRequest request) =>
        ToolOutput.Run(context, Tool, (named, output) => Print(named, Copy(cib), request, output));

    /// <summary>Returns the prediction for a CIB, or null if it has failed. Only the errors are printed.</summary>
    public static PredictedTransition? TryPredict(ToolContext context, XDocument cib, PredictionRequest request)
    {
        PredictedTransition? prediction = null;
        var code = ToolOutput.Run(context, Tool, (named, output) => Run(named, Copy(cib), request, output, input =>
        {
            prediction = Predictor.Run(input, request);
            return ReportProblems(prediction, output);
        }));
        return code == NativeExit.Ok ? prediction : null;
    }

    /// <summary>Prepares a CIB for <paramref name="predict"/>, and finishes the output with its exit code.</summary>
    public static int Run(
        ToolContext context,
        CibDocument cib,
        PredictionRequest request,
        NativeOutput output,
        Func<PlanningInput, int> predict)
    {
        if (Predictor.ValidationWarning(cib) is { } warning) output.Error(warning);
        try
        {
            return output.Finish(predict(Predictor.Prepare(context, cib, request)));
        }
        catch (CommandFailure failure) when (failure.ExitCode == NativeExit.Configuration)
        {
            foreach (var problem in failure.Reports) output.Error(problem, "error: ");
            var verdict = Report.Error("native-schema-violated", "The CIB does not conform to its schema");
            return output.Fail(new CommandFailure(verdict, failure.ExitCode));
        }
        catch (CommandFailure failure)
        {
            return output.Fail(failure);
        }
    }

    /// <summary>Prints the errors of a prediction, and returns the exit code.</summary>
    public static int ReportProblems(PredictedTransition prediction, NativeOutput output)
    {
        foreach (var refusal in prediction.Refusals) output.Error(refusal);
        if (prediction.Result.IsRefused) return NativeExit.NoSuchObject;
        if (prediction.Deadlock is not { } deadlock) return NativeExit.Ok;
        output.Error(deadlock, $"{Tool}: ");
        return NativeExit.Data;
    }

    /// <summary>Returns the text of a prediction.</summary>
    public static string Text(
        PredictedTransition prediction, bool showsAttributes = false, bool showsFailCounts = false)
    {
        var options = new SimulationTextOptions
        {
            SetDate = prediction.Request.Date,
            Now = prediction.Now,
            ShowAttributes = showsAttributes,
            ShowFailCounts = showsFailCounts,
            ShowPlacement = prediction.Request.RecordsPlacement,
            PlacementTitle = PlacementTitle(prediction.Request),
        };
        return SimulationText.Of(prediction.Result, options);
    }

    private static int Print(ToolContext context, CibDocument cib, PredictionRequest request, NativeOutput output) =>
        Run(context, cib, request, output, input =>
        {
            var prediction = Predictor.Run(input, request);
            output.Text(Text(prediction));
            return ReportProblems(prediction, output);
        });

    private static CibDocument Copy(XDocument cib) => CibDocument.FromRoot(new XElement(cib.Root!));

    private static string? PlacementTitle(PredictionRequest request)
    {
        if (!request.RecordsUtilization) return null;
        return request.RecordsScores ? "Assignment Scores and Utilization Information" : "Utilization Information";
    }
}
