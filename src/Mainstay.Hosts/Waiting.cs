using System.Diagnostics;

namespace Mainstay.Hosts;

/// <summary>Waiting for what sends no event: another process's socket, end or lock.</summary>
public static class Waiting
{
    private const int PauseMaxMs = 200;

    /// <summary>Asks again and again, quickly at first.</summary>
    /// <returns>Whether it came true in time.</returns>
    public static bool Until(TimeSpan limit, Func<bool> holds)
    {
        var clock = Stopwatch.StartNew();
        while (!holds())
        {
            if (clock.Elapsed > limit) return false;
            Task.Delay((int)Math.Clamp(clock.ElapsedMilliseconds / 10, 10, PauseMaxMs)).Wait();
        }

        return true;
    }
}
