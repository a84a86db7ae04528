using System.Globalization;
using Mainstay.Agents.Systemd;
using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Local;

/// <summary>
/// Carries the <see cref="TimerStamps"/> of protected timers in private node attributes, which start no transition. A value is the
/// number of milliseconds since 1970.
/// </summary>
internal sealed class TimerStampWatch
{
    private const string Prefix = "#last-run-";

    private readonly string _node;
    private CibDocument? _configuration;
    private List<string> _timers = [];

    public TimerStampWatch(string node, Action<SetAttribute> send)
    {
        _node = node;
        Stamps = new TimerStamps(TimerStamps.HostFolder, TimeProvider.System, (unit, time) =>
        {
            var value = time.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture);
            var change = new AttributeChange { Name = Prefix + unit, Node = node, Value = value, IsPrivate = true };
            send(new SetAttribute(0, change, DampeningMs: null));
        });
    }

    public TimerStamps Stamps { get; }

    /// <summary>Runs after each turn of the core, so that the start of a timer knows what its last node has said at the stop.</summary>
    public void Follow(IManagerViews views)
    {
        var configuration = views.GetConfiguration();
        var isNew = !ReferenceEquals(configuration, _configuration);
        if (isNew) _timers = configuration is null ? [] : FindTimers(configuration);
        _configuration = configuration;
        if (!isNew && _timers.Count == 0) return;
        var attributes = _timers.Count == 0 ? [] : views.GetAttributes();
        Stamps.Learn(_timers.ToDictionary(unit => unit, ReportsOf, StringComparer.Ordinal));

        TimerReports ReportsOf(string unit)
        {
            var name = Prefix + unit;
            var found = attributes.Where(attribute => attribute.Name == name).ToList();
            var own = Parse(found.Find(attribute => attribute.Node == _node)?.Value);
            return new TimerReports(own, [.. found.Select(attribute => Parse(attribute.Value)).OfType<DateTimeOffset>()]);
        }
    }

    /// <summary>Exchanges the stamps until the manager ends.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await PollTick.NextAsync(stopping).ConfigureAwait(false);
            Stamps.ExchangeAll();
        }
    }

    private static DateTimeOffset? Parse(string? value) =>
        long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
        && milliseconds <= DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : null;

    private List<string> FindTimers(CibDocument configuration) =>
    [
        .. ProtectedUnits.On(configuration.Xml, _node).SelectMany(service => service.Units)
            .Where(unit => Path.GetExtension(unit) == ".timer" && !unit.Contains('/', StringComparison.Ordinal))
            .Distinct(StringComparer.Ordinal),
    ];
}
