using System.Globalization;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The values of one moment, in the text format of OpenMetrics.</summary>
internal sealed class MetricSet
{
    private readonly List<MetricFamily> _families = [];

    /// <summary>Adds the family of a metric, without samples.</summary>
    public MetricFamily Family(Metric metric)
    {
        var family = new MetricFamily(metric);
        _families.Add(family);
        return family;
    }

    /// <summary>The whole answer.</summary>
    public static void Print(TextWriter output, IEnumerable<MetricSet> sets)
    {
        foreach (var family in sets.SelectMany(set => set._families)) family.Print(output);
        output.Write("# EOF\n");
    }
}

/// <summary>The samples of one name.</summary>
internal sealed class MetricFamily(Metric metric)
{
    private readonly OrderedDictionary<string, double> _samples = new(StringComparer.Ordinal);

    /// <summary>Adds a sample. Of those with the same labels, such as the stopped copies of a clone, the highest counts.</summary>
    public void Add(double value, params string?[] values)
    {
        var labels = metric.Labels.Zip(values, (label, text) => $"{label}=\"{Escaped(text)}\"");
        var key = metric.Labels.Count == 0 ? "" : $"{{{string.Join(',', labels)}}}";
        _samples[key] = _samples.TryGetValue(key, out var earlier) ? Math.Max(earlier, value) : value;
    }

    /// <summary>The same for a yes or no.</summary>
    public void Add(bool holds, params string?[] values) => Add(holds ? 1 : 0, values);

    /// <summary>Prints it, if it has samples.</summary>
    public void Print(TextWriter output)
    {
        if (_samples.Count == 0) return;
        output.Write($"# HELP {metric.Name} {metric.Help}\n# TYPE {metric.Name} {metric.Type}\n");
        foreach (var (key, value) in _samples)
        {
            var number = double.IsInfinity(value) ? value > 0 ? "+Inf" : "-Inf" : value.ToString(CultureInfo.InvariantCulture);
            output.Write($"{metric.SampleName}{key} {number}\n");
        }
    }

    private static string Escaped(string? text) => (text ?? "").Replace("\\", "\\\\", StringComparison.Ordinal)
        .Replace("\"", "\\\"", StringComparison.Ordinal).Replace("\n", "\\n", StringComparison.Ordinal);
}
