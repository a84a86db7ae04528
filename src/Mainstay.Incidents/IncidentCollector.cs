using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cib.Secrets;
using Mainstay.Manager.Core;

namespace Mainstay.Incidents;

/// <summary>Turns the observations of one manager into entries of the store. It remembers only what can still change.</summary>
/// <param name="identity">The manager.</param>
/// <param name="since">The time at which the observation begins.</param>
public sealed class IncidentCollector(ManagerIdentity identity, long since)
{
    private const int RunBytes = 6;

    private readonly IncidentTracker _tracker = new(identity.NodeName);
    private readonly List<IncidentEntry> _changes = [];
    private readonly string _run = NameRun(identity, since);
    private CibDocument? _configuration;
    private CibDocument? _previousConfiguration;
    private SecretMask? _mask;
    private ServiceMap? _services;
    private HashSet<string> _disabled = [with(StringComparer.Ordinal)];
    private long? _lastObserved;

    /// <summary>Takes the next observation.</summary>
    public void Take(StepObservation step)
    {
        if (step.IsFirst && _lastObserved is { } last)
        {
            _tracker.LoseSight();
            _changes.Add(new IncidentEntry(Key('g', last)) { Gap = new UnrecordedSpan(last, step.Time) });
        }

        _lastObserved = step.Time;
        _tracker.Places.Now = step.Time;
        TakeConfiguration(step.Configuration, step.Time);
        foreach (var (node, time) in step.LastHeard) _tracker.Hear(node, time);
        var running = step.Cib is { } cib ? RecordedPlace.AllOf(cib, step.Time).ToList() : [];
        if (step.IsFirst) _tracker.Find(running);
        foreach (var trace in step.Events)
        {
            // A node that takes over the state of others has not seen how that state came about.
            if (trace.Detail.Code == "event-state-received") _tracker.LoseSight();
            if (StepObserver.BringsResources(trace)) _tracker.Find(running);
            _tracker.Take(WithoutSecrets(trace), step.Time);
        }

        if (step.IsIdle) _tracker.Release(_disabled);
        if (step.IsIdle && _tracker.AwaitsRest) _tracker.Rest();
    }

    /// <summary>Returns the coverage up to a time, followed by the entries that have changed since the last call.</summary>
    public List<IncidentEntry> TakeChanges(long now)
    {
        var coverage = new IncidentCoverage(_run, identity.ClusterName, identity.NodeName, since, now);
        List<IncidentEntry> changes = [new(IncidentEntry.CoverageKey) { Coverage = coverage }, .. _changes];
        _changes.Clear();
        foreach (var (number, incident) in _tracker.TakeChanges()) changes.Add(new IncidentEntry(Key('i', number)) { Incident = incident });
        foreach (var (number, span) in _tracker.Places.TakeChanges()) changes.Add(new IncidentEntry(Key('p', number)) { Placement = span });
        return changes;
    }

    private static string NameRun(ManagerIdentity manager, long time)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"{manager.Incarnation} {time}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)), 0, RunBytes);
    }

    private static Message Masked(Message message, SecretMask mask)
    {
        var arguments = message.Arguments.Select(argument => new MessageArgument(
            argument.Name, mask.Apply(argument.Value), argument.Message is { } inner ? Masked(inner, mask) : null));
        return message with { Text = mask.Apply(message.Text), Arguments = [.. arguments] };
    }

    private static bool HasReason(Message message) =>
        message.Arguments.Any(argument => argument.Name == "reason" || (argument.Message is { } inner && HasReason(inner)));

    // A set with a rule may not hold now, so it is no proof of an administrator's wish.
    private static bool IsDisabled(XElement primitive)
    {
        var role = primitive.AncestorsAndSelf().Elements("meta_attributes")
            .Where(set => set.Element("rule") is null)
            .Elements("nvpair")
            .FirstOrDefault(pair => (string?)pair.Attribute("name") == "target-role");
        return string.Equals((string?)role?.Attribute("value"), "Stopped", StringComparison.OrdinalIgnoreCase);
    }

    private string Key(char kind, long number) => string.Create(CultureInfo.InvariantCulture, $"{_run}/{kind}{number}");

    private void TakeConfiguration(CibDocument? configuration, long time)
    {
        if (configuration is null || ReferenceEquals(configuration, _configuration)) return;
        _previousConfiguration = _configuration;
        _configuration = configuration;
        _mask = null;
        var primitives = configuration.Section("resources")?.Descendants("primitive") ?? [];
        _disabled = [with(StringComparer.Ordinal), .. primitives.Where(IsDisabled).Select(primitive => primitive.Id() ?? "")];
        var map = ServiceMap.Of(configuration.Section("resources"), time);
        if (_services?.Services.SequenceEqual(map.Services) == true) return;
        foreach (var deleted in _services?.Services.Keys.Except(map.Services.Keys, StringComparer.Ordinal) ?? []) _tracker.Forget(deleted);
        _services = map;
        _changes.Add(new IncidentEntry("services") { Services = map });
    }

    // An agent may quote a password in the reason for its failure.
    private Trace WithoutSecrets(Trace trace)
    {
        var isKept = trace is not { Kind: TraceTopic.Resource, Level: TraceLevel.Information };
        if (!isKept || !HasReason(trace.Detail) || _configuration is null) return trace;
        if (_mask is null)
        {
            var mask = new SecretMask();
            mask.Apply(_configuration.Clone().Xml);

            // A monitor that still runs with the old password can fail just after its change.
            if (_previousConfiguration is not null) mask.Apply(_previousConfiguration.Clone().Xml);
            _mask = mask;
        }

        return trace with { Detail = Masked(trace.Detail, _mask) };
    }
}
