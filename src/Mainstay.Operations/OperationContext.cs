namespace Mainstay.Operations;

/// <summary>
/// What an operation sees of its caller. It has no output stream: an operation returns values and emits reports, and
/// the caller prints them.
/// </summary>
public abstract class OperationContext
{
    /// <summary>Creates the context.</summary>
    /// <param name="invokedName">The name of the calling tool.</param>
    /// <param name="environment">Looks up an environment variable.</param>
    protected OperationContext(string invokedName, Func<string, string?> environment)
    {
        InvokedName = invokedName;
        Environment = environment;
    }

    /// <summary>The name of the calling tool. The manager records it as the client of a change.</summary>
    public string InvokedName { get; }

    /// <summary>Looks up an environment variable; <see langword="null"/> where it is not set.</summary>
    public Func<string, string?> Environment { get; }

    /// <summary>The text that the file name <c>-</c> stands for.</summary>
    public abstract TextReader In { get; }

    /// <summary>Cancelled when the caller gives up.</summary>
    public abstract CancellationToken Cancellation { get; }

    /// <summary>Replacements for parts of the host, such as its agents or its CIB.</summary>
    public IReadOnlyList<object> StandIns { get; init; } = [];

    /// <summary>The clock. Tests stop it at a moment of their own.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Whether the operation runs for a caller of the API who may not read secrets.</summary>
    public bool HidesSecrets { get; init; }

    /// <summary>Collects the reports for a caller that is a program. Without it, a person reads the reports.</summary>
    public ICollection<Report>? ReportSink { get; init; }

    /// <summary>The time by <see cref="Clock"/>, in the local zone.</summary>
    public DateTimeOffset Now => Clock.GetLocalNow();

    /// <summary>Waits by <see cref="Clock"/> until the caller gives up.</summary>
    public Waiter Waiter => new(Clock, Cancellation);

    /// <summary>Passes a report to the caller.</summary>
    public abstract void Emit(Report report);

    /// <summary>The same context with another environment, and with stand-ins before its own.</summary>
    public abstract OperationContext With(Func<string, string?> environment, params object[] standIns);

    /// <summary>The same context for a rollback, which has to run also after the caller has given up.</summary>
    public abstract OperationContext WithoutCancellation();

    /// <summary>The one of <see cref="StandIns"/> that is of a kind, or null.</summary>
    public T? StandIn<T>()
        where T : class => StandIns.OfType<T>().FirstOrDefault();
}
