using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>Draws what agents do: how long they take, whether they fail or hang. Chances are in millionths.</summary>
internal sealed class AgentCourses(Prng random)
{
    /// <summary>Shortest and longest time of an action in good days.</summary>
    public (int Least, int Most) DurationMs { get; set; } = (2, 20);

    /// <summary>An action takes up to a hundred times as long.</summary>
    public int SlowChance { get; set; }

    /// <summary>An action fails.</summary>
    public int FailChance { get; set; }

    /// <summary>An action never ends.</summary>
    public int HangChance { get; set; }

    /// <summary>The number of actions that have been made to fail.</summary>
    public long Failures { get; private set; }

    /// <summary>Resources that can never start, and what their agents say then.</summary>
    public Dictionary<string, int> Hopeless { get; } = new(StringComparer.Ordinal);

    /// <summary>Agents do what they are asked for from now on.</summary>
    public void Heal()
    {
        SlowChance = 0;
        FailChance = 0;
        HangChance = 0;
    }

    public AgentCourse Draw(SimHost node, RunAction action)
    {
        _ = node;
        var duration = random.Between(DurationMs.Least, DurationMs.Most);
        if (SlowChance > 0 && random.Chance(SlowChance)) duration *= random.Between(2, 100);
        if (action.Name == "start" && Hopeless.TryGetValue(action.ResourceId, out var never))
        {
            return new AgentCourse(duration, never, Hangs: false);
        }

        var neverFails = action.Class == "stonith" || action.Name is "notify" or "meta-data";
        if (neverFails) return new AgentCourse(duration, ExitCode: 0, Hangs: false);
        if (HangChance > 0 && random.Chance(HangChance)) return new AgentCourse(duration, ExitCode: 1, Hangs: true);
        var fails = FailChance > 0 && random.Chance(FailChance);
        if (fails) Failures++;
        return new AgentCourse(duration, fails ? 1 : 0, Hangs: false);
    }
}
