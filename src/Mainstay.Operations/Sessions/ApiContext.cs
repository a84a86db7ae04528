namespace Mainstay.Operations.Sessions;

/// <summary>The context of the operations behind a request. No signal cancels it, so a change can roll back.</summary>
/// <param name="environment">Looks up an environment variable.</param>
internal sealed class ApiContext(Func<string, string?> environment) : OperationContext("mainstay", environment)
{
    /// <inheritdoc/>
    public override TextReader In => TextReader.Null;

    /// <inheritdoc/>
    public override CancellationToken Cancellation => CancellationToken.None;

    /// <summary>Drops the report unless there is a sink, because no person reads a request's standard error.</summary>
    public override void Emit(Report report) => ReportSink?.Add(report);

    /// <inheritdoc/>
    public override ApiContext With(Func<string, string?> environment, params object[] standIns) => new(environment)
    {
        StandIns = [.. standIns, .. StandIns],
        Clock = Clock,
        ReportSink = ReportSink,
        HidesSecrets = HidesSecrets,
    };

    /// <inheritdoc/>
    public override ApiContext WithoutCancellation() => this;
}
