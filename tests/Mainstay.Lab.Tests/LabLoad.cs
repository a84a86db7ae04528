using System.Reflection;
using Mainstay.Lab.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(BusyLabsFirst))]

namespace Mainstay.Lab.Tests;

/// <summary>
/// A lab that may run beside another of its kind. Busy ones take a processor and judge no timer; quiet ones wait for the timers of a
/// ring. The two kinds never meet.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class LabLoadAttribute(bool isBusy) : BeforeAfterTestAttribute
{
    private static readonly object s_gate = new();
    private static int s_running;
    private static bool s_areBusy;

    public bool IsBusy => isBusy;

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        lock (s_gate)
        {
            while (s_running > 0 && s_areBusy != isBusy) Monitor.Wait(s_gate);
            (s_running, s_areBusy) = (s_running + 1, isBusy);
        }
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        lock (s_gate)
        {
            s_running--;
            Monitor.PulseAll(s_gate);
        }
    }
}

/// <summary>So that labs of one kind get their turns together.</summary>
public sealed class BusyLabsFirst : ITestCollectionOrderer
{
    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection =>
        [.. testCollections.OrderBy(one => !one.TestCollectionDisplayName.Contains(".Hosts.")).ThenBy(one => one.TestCollectionDisplayName)];
}
