using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Local;

/// <summary>A CIB in the form that is planned for, with the circumstances of the plan.</summary>
/// <param name="Document">Of the newest schema and valid; the caller may change it.</param>
/// <param name="Options">The effective time, and whether the CIB is that of the running cluster.</param>
public sealed record PlanningInput(CibDocument Document, PlannerOptions Options)
{
    /// <summary>Whether the CIB came from a file, so that its lines mean something to the user.</summary>
    public bool IsFile => Options.IsSanitized;

    /// <summary>
    /// Reads the file that the user named, else what the environment means, and prepares it.
    /// </summary>
    /// <param name="context">The tool's context.</param>
    /// <param name="file">A CIB file, or null.</param>
    /// <param name="date">The time to plan for (ISO 8601); null = that of the CIB, else the clock's.</param>
    /// <exception cref="CommandFailure">
    /// Nothing to be read (4, 66, or what the manager says, 102), not well-formed (65), not valid (78), no date (64).
    /// </exception>
    public static PlanningInput Load(OperationContext context, string? file, string? date)
    {
        var source = CibSource.Of(context);

        // A shadow copy has all that the cluster has; any other file may have been cleared of secrets.
        file ??= source.IsShadow ? null : source.FilePath;
        var loaded = file is null ? source.LoadForPrediction() : CibLoad.ForPlanning(context, file);
        if (loaded.Document is not { } input)
        {
            throw loaded.ToFailure();
        }

        var document = PrepareOrThrow(input);
        long now = Time(document, date, context.Now, out _)
            ?? throw new CommandFailure(NoDate(date!), NativeExit.Usage);
        return new PlanningInput(document, Circumstances(now, isSanitized: file is not null));
    }

    /// <summary>Brings an input into the form that is planned for, or says why it cannot be.</summary>
    /// <param name="input">The CIB as read; not to be used afterwards, for it may be changed.</param>
    /// <param name="problems">Errors and warnings.</param>
    public static CibDocument? Prepare(CibDocument input, out IReadOnlyList<CibProblem> problems)
    {
        var upgraded = CibUpgrade.UpgradeInPlace(input);
        problems = upgraded.AllProblems;
        return problems.Any(problem => problem.Severity == CibSeverity.Error) ? null : upgraded.Document;
    }

    /// <summary>Upgrades and validates a CIB, which the caller must not use afterwards.</summary>
    /// <exception cref="CommandFailure">The CIB is not valid (78).</exception>
    public static CibDocument PrepareOrThrow(CibDocument input)
    {
        if (Prepare(input, out var problems) is { } document) return document;
        var errors = problems.Where(problem => problem.Severity == CibSeverity.Error);
        throw new CommandFailure([.. errors.Select(CibReports.Error)], NativeExit.Configuration);
    }

    /// <summary>The effective time: as given, else as the CIB says, else the clock's.</summary>
    /// <param name="document">The CIB.</param>
    /// <param name="date">The time given (ISO 8601), or null.</param>
    /// <param name="clock">What the clock says, in the local zone.</param>
    /// <param name="problem">What is wrong with the time given.</param>
    /// <returns>Seconds since 1970, or null if the time given is none.</returns>
    public static long? Time(CibDocument document, string? date, DateTimeOffset clock, out string problem)
    {
        problem = string.Empty;
        if (date is not null)
        {
            var now = new CibDateTime(clock.ToUnixTimeSeconds(), (int)clock.Offset.TotalSeconds);
            if (CibDateTime.TryParse(date, now, out var parsed)) return parsed.EpochSeconds;
            problem = NoDate(date).Text;
            return null;
        }

        return IntegerText.TryReadLeading(document.PackedRoot.Value("execution-date"), out long recorded)
            ? recorded
            : clock.ToUnixTimeSeconds();
    }

    /// <summary>The circumstances of a plan on this host.</summary>
    /// <param name="now">The effective time, seconds since 1970.</param>
    /// <param name="isSanitized">Whether the CIB may lack what is secret (it is not that of the running cluster).</param>
    public static PlannerOptions Circumstances(long now, bool isSanitized) => new()
    {
        Now = now,
        LocalOffsetSeconds = (int)DateTimeOffset.Now.Offset.TotalSeconds,
        IsSanitized = isSanitized,
    };

    /// <summary>The options with which the running cluster plans at a time, given in seconds since 1970.</summary>
    public static PlannerOptions ManagerOptions(long now) => Circumstances(now, isSanitized: false).ForPrediction();

    /// <summary>The error about a text that is no date.</summary>
    public static Report NoDate(string date) => Report.Error(
        "planning-date-invalid", $"'{date:value}' is not a valid date: give YYYY-MM-DD hh:mm:ss or another ISO 8601 form");
}
