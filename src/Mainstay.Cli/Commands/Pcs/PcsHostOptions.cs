using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>The options of a command line that concern work on hosts.</summary>
internal static class PcsHostOptions
{
    private const int PurposeWords = 3;

    /// <summary>Reads them.</summary>
    /// <exception cref="CommandFailure">The value of <c>--request-timeout</c> is not valid.</exception>
    public static HostOptions Of(PcsOptions options) => new()
    {
        Force = options.Force,
        SkipOffline = options.Has("skip-offline"),
        ReportsCalls = options.Has("debug"),
        RequestTimeout = LimitWords.RequestTimeout(options["request-timeout"]),
        Purpose = string.Join(' ', options.Words.Take(PurposeWords)),
        RingFile = options["corosync_conf"],
        WorksOnCibFile = options.CibFile is not null,
    };
}
