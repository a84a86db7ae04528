using System.Text.Json;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.CommandLine;

/// <summary>What <c>mainstay sim</c> prints of a campaign, for people and for programs.</summary>
internal sealed class ManagerCampaignReport(ManagerCampaign campaign, ManagerSimulationOptions options, TimeSpan elapsed)
{
    private double Seconds => Math.Max(elapsed.TotalSeconds, 0.001);

    private double TimeRatio => campaign.SimulatedTime.TotalSeconds / Seconds;

    public void WriteText(TextWriter output)
    {
        if (options.Coverage)
        {
            foreach (var kind in Enum.GetValues<ManagerFault>()) output.WriteLine($"{campaign.Faults[(int)kind],14} fault {kind}");
            output.WriteLine();
        }

        foreach (var failure in campaign.Failures)
        {
            output.WriteLine($"seed {failure.Seed} FAILED: {failure.Violations[0]}");
            output.WriteLine($"  {options.ReplayCommand(failure.Seed)}");
        }

        output.WriteLine(campaign.Excused);
        output.WriteLine(
            $"profile {ManagerSimulationOptions.Name(options.Profile)}, seeds {options.Seed} to {options.Seed + campaign.RunCount - 1}: "
            + $"{campaign.RunCount} runs, {campaign.Failures.Count} with violations; history {campaign.HistoryHash:x16}");
        output.WriteLine(
            $"{campaign.Failovers} failovers in {campaign.SimulatedTime.TotalDays:0.00} cluster-days; {campaign.Faults.Sum()} faults; "
            + $"slowest recovery {campaign.SlowestRecovery.TotalSeconds:0.0} s (seed {campaign.SlowestSeed})");
        output.WriteLine(
            $"{campaign.EventCount} events and {campaign.PlanCount} plans in {Seconds:0.0} s with {options.Jobs} jobs: "
            + $"{campaign.Failovers / Seconds:0.0} failovers per second, {TimeRatio:0} times real time");
        if (campaign.RealRingCount > 0) output.WriteLine($"{campaign.RealRingCount} runs on the real ring");
    }

    public void WriteJson(TextWriter output)
    {
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer, new JsonWriterOptions { Indented = true }))
        {
            writer.WriteStartObject();
            writer.WriteString("profile", ManagerSimulationOptions.Name(options.Profile));
            writer.WriteNumber("firstSeed", options.Seed);
            writer.WriteNumber("runs", campaign.RunCount);
            writer.WriteNumber("runsOnRealRing", campaign.RealRingCount);
            writer.WriteString("history", campaign.HistoryHash.ToString("x16"));
            writer.WriteNumber("failovers", campaign.Failovers);
            writer.WriteNumber("clusterDays", Math.Round(campaign.SimulatedTime.TotalDays, 3));
            writer.WriteNumber("slowestRecoverySeconds", Math.Round(campaign.SlowestRecovery.TotalSeconds, 3));
            writer.WriteNumber("slowestRecoverySeed", campaign.SlowestSeed);
            writer.WriteNumber("events", campaign.EventCount);
            writer.WriteNumber("plans", campaign.PlanCount);
            writer.WriteNumber("realSeconds", Math.Round(Seconds, 3));
            writer.WriteNumber("jobs", options.Jobs);
            writer.WriteNumber("failoversPerSecond", Math.Round(campaign.Failovers / Seconds, 1));
            writer.WriteNumber("clusterTimeToRealTime", Math.Round(TimeRatio));
            writer.WriteStartArray("violations");
            foreach (var failure in campaign.Failures)
            {
                writer.WriteStartObject();
                writer.WriteNumber("seed", failure.Seed);
                writer.WriteString("text", failure.Violations[0]);
                writer.WriteString("repeat", options.ReplayCommand(failure.Seed));
                writer.WriteEndObject();
            }

            writer.WriteEndArray();
            campaign.Excused.WriteJson(writer);
            writer.WriteStartObject("faults");
            foreach (var kind in Enum.GetValues<ManagerFault>()) writer.WriteNumber(kind.ToString(), campaign.Faults[(int)kind]);
            writer.WriteEndObject();
            writer.WriteEndObject();
        }

        output.WriteLine(System.Text.Encoding.UTF8.GetString(buffer.GetBuffer(), 0, (int)buffer.Length));
    }
}
