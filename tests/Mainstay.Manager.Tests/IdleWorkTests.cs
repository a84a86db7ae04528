using System.Runtime.ExceptionServices;
using Mainstay.Manager.Watchdog;

namespace Mainstay.Manager.Tests;

/// <summary>What an idle manager repeats must be cheap.</summary>
public sealed class IdleWorkTests
{
    [Fact]
    public void A_look_for_sbd_throws_no_exception()
    {
        var thread = Environment.CurrentManagedThreadId;
        var thrown = new List<Exception>();
        AppDomain.CurrentDomain.FirstChanceException += Note;
        try
        {
            _ = SbdDaemon.IsRunning;
        }
        finally
        {
            AppDomain.CurrentDomain.FirstChanceException -= Note;
        }

        Assert.Empty(thrown);

        void Note(object? sender, FirstChanceExceptionEventArgs args)
        {
            if (Environment.CurrentManagedThreadId == thread) thrown.Add(args.Exception);
        }
    }
}
