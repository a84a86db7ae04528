using System.Globalization;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The values of one moment, in the text format of OpenMetrics.</summary>
internal sealed class MetricSet
{
    private readonly List<MetricFamily> _families = [];

    /// <summary>A family of values that go up and down.</summary>
    public MetricFamily Gauge(string name, string help, params string[] labels) => Add(new MetricFamily(name, "gauge", help, labels));

    /// <summary>A family of counts since a daemon's start; its samples end in <c>_total</c>.</summary>
    public MetricFamily Counter(string name, string help, params string[] labels) => Add(new MetricFamily(name, "counter", help, labels));

    /// <summary>The whole answer.</summary>
    public static void Print(TextWriter output, IEnumerable<MetricSet> sets)
    {
        foreach (var family in sets.SelectMany(set => set._families)) family.Print(output);
        output.Write("# EOF\n");
    }

    private MetricFamily Add(MetricFamily family)
    {
        _families.Add(family);
        return family;
    }
}

/// <summary>The samples of one name.</summary>
internal sealed class MetricFamily(string name, string type, string help, string[] labels)
{
    private readonly OrderedDictionary<string, double> _samples = new(StringComparer.Ordinal);

    /// <summary>Adds a sample. Of those with the same labels, such as the stopped copies of a clone, the highest counts.</summary>
    public void Add(double value, params string?[] values)
    {
        var key = labels.Length == 0 ? "" : $"{{{string.Join(',', labels.Zip(values, (label, text) => $"{label}=\"{Escaped(text)}\""))}}}";
        _samples[key] = _samples.TryGetValue(key, out var earlier) ? Math.Max(earlier, value) : value;
    }

    /// <summary>The same for a yes or no.</summary>
    public void Add(bool holds, params string?[] values) => Add(holds ? 1 : 0, values);

    /// <summary>Prints it, if it has samples.</summary>
    public void Print(TextWriter output)
    {
        if (_samples.Count == 0) return;
        output.Write($"# HELP {name} {help}\n# TYPE {name} {type}\n");
        foreach (var (key, value) in _samples)
        {
            var number = double.IsInfinity(value) ? value > 0 ? "+Inf" : "-Inf" : value.ToString(CultureInfo.InvariantCulture);
            output.Write($"{name}{(type == "counter" ? "_total" : "")}{key} {number}\n");
        }
    }

    private static string Escaped(string? text) => (text ?? "").Replace("\\", "\\\\", StringComparison.Ordinal)
        .Replace("\"", "\\\"", StringComparison.Ordinal).Replace("\n", "\\n", StringComparison.Ordinal);
}
