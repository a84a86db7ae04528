using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

// xUnit starts all tests at once, and LabLoadAttribute decides which of them may go on.
[assembly: Parallelization(Mode = ParallelMode.All, MaxThreads = 256)]

namespace Mainstay.Lab.Tests;

/// <summary>
/// Marks tests whose labs may run side by side. Busy labs install packages and run many tools, so they need the processors.
/// Quiet labs mostly wait for the timers of a cluster, which a busy lab would disturb. The busy labs run first, and the two
/// kinds never run together. A test that starts a lab needs this attribute or the collection "lab".
/// </summary>
/// <remarks>The attribute acts after the constructor, so the test method itself has to start the lab.</remarks>
[AttributeUsage(AttributeTargets.Class)]
public sealed class LabLoadAttribute(bool isBusy) : BeforeAfterTestAttribute
{
    private const int MostBusyLabs = 4;
    private const int MostQuietLabs = 6;
    private const int MostHeavyLabs = 3;

    // Programs that are not native binaries spend seconds in the just-in-time compiler at each start.
    private const int MostLabsWithoutNativeBinaries = 2;

    private static readonly object s_gate = new();
    private static int s_running;
    private static int s_heavyRunning;
    private static int s_busyWaiting;
    private static bool s_areBusy;

    public bool IsBusy => isBusy;

    /// <summary>Whether one such lab can keep a processor busy for most of its time.</summary>
    public bool IsHeavy { get; set; }

    private int Limit
    {
        get
        {
            if (Environment.GetEnvironmentVariable("MAINSTAY_LABS") is { Length: > 0 } number)
            {
                return Math.Max(1, int.Parse(number, CultureInfo.InvariantCulture));
            }

            if (Environment.GetEnvironmentVariable("MAINSTAY_PROGRAMS") is null) return MostLabsWithoutNativeBinaries;
            return isBusy ? MostBusyLabs : MostQuietLabs;
        }
    }

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        var waiting = Stopwatch.StartNew();
        lock (s_gate)
        {
            if (isBusy) s_busyWaiting++;
            while (!MayStart()) Monitor.Wait(s_gate);
            if (isBusy) s_busyWaiting--;
            if (IsHeavy) s_heavyRunning++;
            s_running++;
            s_areBusy = isBusy;
        }

        // xUnit counts the wait as part of the test. eng/ci/reports.py subtracts it.
        TestContext.Current.TestOutputHelper?.WriteLine($"queued-ms={waiting.ElapsedMilliseconds}");
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        lock (s_gate)
        {
            if (IsHeavy) s_heavyRunning--;
            s_running--;
            Monitor.PulseAll(s_gate);
        }
    }

    private bool MayStart()
    {
        if (!isBusy && s_busyWaiting > 0) return false;
        if (IsHeavy && s_heavyRunning >= MostHeavyLabs) return false;
        return s_running == 0 || (s_areBusy == isBusy && s_running < Limit);
    }
}
