using System.Xml.Linq;
using Mainstay.Incidents;
using Mainstay.Manager.Core;
using Mainstay.Manager.Records;
using Mainstay.Manager.Storage;
using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Watchdog;
using Mainstay.Testing;

namespace Mainstay.Manager.Tests;

/// <summary>The manager opens the state of every earlier release.</summary>
public sealed class StoredSampleTests
{
    private readonly LogKeeper _log = new();

    [Theory]
    [InlineData("0.1.0/node1/cib", 14, 3, "fence address server a b c")]
    [InlineData("0.1.0/node2/cib", 14, 3, "fence address server a b c")]
    [InlineData("0.2.0/node1/cib", 11, 3, "fence a b g1 c")]
    [InlineData("0.3.0/node1/cib", 11, 5, "fence vip srv a c")]
    [InlineData("0.4.0/node1/cib", 11, 8, "fence a shop shop-address spare", 3)]
    public void A_configuration_opens_with_all_its_revisions(string name, int revisions, long term, string primitives, params int[] dropped)
    {
        using var sample = new StoredSample(name);
        var original = StoredSample.PathOf(name);
        var store = new ConfigurationStore(sample.Folder, _log);

        var loaded = store.Load();

        Assert.NotNull(loaded);
        Assert.Equal((term, term, false), (loaded.Term, loaded.Promised, loaded.HasLostRevisions));
        Assert.Equal(primitives.Split(' '), XElement.Parse(loaded.Xml).Descendants("primitive").Attributes("id").Select(id => id.Value));
        Assert.Equal(
            Enumerable.Range(0, revisions).Except(dropped).Reverse().Select(epoch => $"0.{epoch}.0"),
            store.List().Where(revision => !revision.IsDropped).Select(revision => revision.Version));
        foreach (var number in Enumerable.Range(1, revisions))
        {
            var afterHeader = File.ReadAllText($"{original}/revision-{number:D8}.cib").Split('\n', 2)[1];
            AssertSameXml(afterHeader, store.Read(number)!);
        }

        // The import also verifies the signature in cib.xml.sig.
        var imported = XElement.Parse(ConfigurationStore.Import($"{original}/cib.xml").Xml);
        Assert.Equal(XElement.Parse(loaded.Xml).Element("configuration")!.ToString(), imported.Element("configuration")!.ToString());

        var next = XElement.Parse(loaded.Xml);
        next.SetAttributeValue("epoch", revisions);
        Assert.Null(store.Write(new StoreRevision(1, term, term, $"0.{revisions}.0", next.ToString(SaveOptions.DisableFormatting))));
        Assert.Equal(revisions + 1 - dropped.Length, store.List().Count(revision => !revision.IsDropped));
        Assert.False(store.HasDamagedFiles);
        Assert.Empty(_log.Entries);
    }

    [Theory]
    [InlineData("0.3.0/node1/promises.json", null)]
    [InlineData("0.4.0/node1/promises.json", "726f36e9-2653-4971-a0b6-b2c879991778")]
    public void The_promises_about_watchdogs_open(string name, string? fencedMarkOfNode3)
    {
        using var sample = new StoredSample(name);

        var loaded = new PromiseStore(sample.Folder, sample.Folder, _log).Load();

        Assert.NotNull(loaded);
        Assert.Equal(new uint[] { 1, 2, 3 }.Select(id => new WatchdogPromise(id, $"n{id}", 1, WatchdogStatus.Off, 0, null)), loaded.Nodes);
        Assert.Equal(0, loaded.BindingMs);
        Assert.Equal(fencedMarkOfNode3, loaded.Fenced?.GetValueOrDefault(3u));
        Assert.Empty(_log.Entries);
    }

    [Fact]
    public void A_fork_opens_with_its_dropped_configuration()
    {
        using var sample = new StoredSample("0.4.0/node1/cib/forks.json");
        var forks = new ForkBook(sample.Folder, _log);

        forks.Load();
        var dropped = ConfigurationStore.Import(StoredSample.PathOf("0.4.0/node1/cib/fork-0.3-58ceb1.xml"));

        var expected = new StoredFork("fork-0.3-58ceb1", 1798864073, new(3, "0.2"), new(4, "0.3"), WasOnMinority: true, IsSettled: false);
        Assert.Equal([expected], forks.All);
        Assert.Equal("dropped", Assert.Single(XElement.Parse(dropped.Xml).Descendants("primitive").Attributes("id")).Value);
    }

    [Fact]
    public void The_note_of_the_last_commit_names_the_newest_revision()
    {
        using var sample = new StoredSample("0.4.0/node1/cib");

        var noted = ChangeMark.TryParse(File.ReadAllText(StoredSample.PathOf("0.4.0/node1/cib/committed")));

        Assert.NotNull(noted);
        Assert.Equal(noted, new ConfigurationStore(sample.Folder, _log).Load()?.Ancestry?.Newest);
    }

    [Fact]
    public void The_durable_records_open()
    {
        using var sample = new StoredSample("0.4.0/node1/cib/records.json", "cib");

        var loaded = new RecordDisk(sample.Folder, _log).Load();

        Assert.NotNull(loaded);
        Assert.Equal((2L, 2L, 13L), (loaded.Promised, loaded.Snapshot.Term, loaded.Snapshot.Sequence));
        Assert.Equal([1u, 2u], loaded.Snapshot.Holders);
        var entry = Assert.Single(loaded.Snapshot.Entries);
        Assert.Equal(("database/shop", 13L), (entry.Name, entry.Version));
        Assert.Contains("\"primary\":\"n1\"", entry.Value, StringComparison.Ordinal);
    }

    [Fact]
    public void The_incidents_open_with_their_time_line()
    {
        using var sample = new StoredSample("0.4.0/node1/incidents/entries.v1", "incidents");

        var book = IncidentFile.Read(sample.Folder);

        Assert.Equal(["resource-failed n1 1", "node-lost n3 2"], book.Incidents.Select(
            incident => $"{incident.Kind} {incident.Node} {incident.Outages.Count}"));
        var spans = book.Placements(1798864070220, 1798864119426).Spans;
        Assert.Equal(["n3", "n1"], spans.Where(span => span.IsPromoted).OrderBy(span => span.From).Select(span => span.Node));
        Assert.Single(book.Gaps);
        Assert.Empty(book.Losses);
    }

    [Fact]
    public void The_trust_in_a_watchdog_opens()
    {
        using var sample = new StoredSample("0.4.0/node1/watchdog/evidence.json", "watchdog");
        var store = new EvidenceStore(new WatchdogFiles(sample.Folder, sample.Folder));

        var evidence = store.Read(new WatchdogDescription("/dev/watchdog") { Identity = "Software Watchdog" });

        Assert.Equal(1798864102, evidence.TrustedAt?.ToUnixTimeSeconds());
    }

    private static void AssertSameXml(string expected, string actual) =>
        Assert.Equal(XElement.Parse(expected).ToString(), XElement.Parse(actual).ToString());
}
