namespace Mainstay.Cli.Text.Metrics;

/// <summary>The declaration of a metric.</summary>
/// <param name="Name">The name of its family.</param>
/// <param name="Type">Its type in OpenMetrics.</param>
/// <param name="Help">What it measures, in full sentences.</param>
/// <param name="Labels">The names of its labels.</param>
internal sealed record Metric(string Name, string Type, string Help, IReadOnlyList<string> Labels)
{
    /// <summary>The name of its samples, which a query uses.</summary>
    public string SampleName => Type == "counter" ? Name + "_total" : Name;

    /// <summary>A value that goes up and down.</summary>
    public static Metric Gauge(string name, string help, params string[] labels) => new(name, "gauge", help, labels);

    /// <summary>A count since a daemon's start.</summary>
    public static Metric Counter(string name, string help, params string[] labels) => new(name, "counter", help, labels);
}
