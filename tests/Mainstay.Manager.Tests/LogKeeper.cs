using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Tests;

/// <summary>Remembers what was logged: level, number and text.</summary>
internal sealed class LogKeeper : ILogger
{
    public ConcurrentQueue<(LogLevel Level, int Id)> Entries { get; } = [];

    public ConcurrentQueue<string> Lines { get; } = [];

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        Entries.Enqueue((logLevel, eventId.Id));
        Lines.Enqueue(formatter(state, exception));
    }
}
