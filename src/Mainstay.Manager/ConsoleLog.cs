using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace Mainstay.Manager;

/// <summary>
/// Configures logging. Lines for the journal carry a priority (sd-daemon(3)), and other lines carry a timestamp.
/// </summary>
internal static class ConsoleLog
{
    /// <summary>Device and inode of the journal's socket, set by systemd. A program started otherwise may have inherited it.</summary>
    private const string JournalVariable = "JOURNAL_STREAM";

    /// <summary>The start of a large cluster logs thousands of lines at once, and a healthy journal must get them all.</summary>
    private const int WaitingMax = 16_384;

    /// <summary>Whether standard output (as <c>/proc</c> names it: <c>socket:[INODE]</c>) is the journal.</summary>
    public static bool IsJournal(string? journal, string? output) =>
        journal?.Split(':') is [_, var inode] && string.Equals(output, $"socket:[{inode}]", StringComparison.Ordinal);

    public static void Configure(ILoggingBuilder builder)
    {
        // The core's loop logs, so it must not wait for a journal that has stalled.
        builder.Services.Configure<ConsoleLoggerOptions>(options =>
        {
            options.QueueFullMode = ConsoleLoggerQueueFullMode.DropWrite;
            options.MaxQueueLength = WaitingMax;
        });

        var output = new FileInfo("/proc/self/fd/1").LinkTarget;
        if (IsJournal(Environment.GetEnvironmentVariable(JournalVariable), output))
        {
            builder.AddConsole(options => options.FormatterName = JournalFormatter.FormatterName);
            builder.Services.AddSingleton<ConsoleFormatter>(new JournalFormatter());
            return;
        }

        builder.AddSimpleConsole(options =>
        {
            options.SingleLine = true;
            options.TimestampFormat = "yyyy-MM-dd HH:mm:ss.fff ";
            options.ColorBehavior = LoggerColorBehavior.Disabled;
        });
    }
}
