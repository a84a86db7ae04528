using Mainstay.Agents;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace Mainstay.Manager.Tests;

/// <summary>Priorities are for the journal only.</summary>
public sealed class ConsoleLogTests
{
    [Fact]
    public void A_full_queue_drops_lines()
    {
        using var services = new ServiceCollection().AddLogging(ConsoleLog.Configure).BuildServiceProvider();

        var options = services.GetRequiredService<IOptions<ConsoleLoggerOptions>>().Value;

        Assert.Equal(ConsoleLoggerQueueFullMode.DropWrite, options.QueueFullMode);
    }

    [Fact]
    public void A_line_for_the_journal_has_only_its_priority_and_its_message()
    {
        using var text = new StringWriter();
        var entry = new LogEntry<string>(LogLevel.Warning, "mainstay-manager", 3007, "two\nlines", null, (state, _) => state);

        new JournalFormatter().Write(entry, null, text);

        Assert.Equal("<4>two lines\n", text.ToString());
    }

    [Theory]
    [InlineData("9:4711", "socket:[4711]", true)]
    [InlineData("9:4711", "socket:[4712]", false)]
    [InlineData("9:4711", "/dev/pts/1", false)]
    [InlineData("", "socket:[]", false)]
    [InlineData(null, "socket:[4711]", false)]
    public void The_journal_is_known_by_its_socket(string? journal, string output, bool isJournal) =>
        Assert.Equal(isJournal, ConsoleLog.IsJournal(journal, output));

    [Fact]
    public void What_is_wrong_with_agents_is_a_warning()
    {
        var log = new LogKeeper();
        var tell = ManagerDaemon.AgentOptionsFor(new ManagerArguments(), "node1", log).Log;
        foreach (var level in Enum.GetValues<AgentLogLevel>()) tell(new AgentLogEntry(level, "db", "text"));
        Assert.Equal([(LogLevel.Information, 3007), (LogLevel.Warning, 3007)], log.Entries);
    }
}
