using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.Manager.Storage;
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
    public void A_configuration_opens_with_all_its_revisions(string name, int revisions, long term, string primitives)
    {
        using var sample = new StoredSample(name);
        var original = StoredSample.PathOf(name);
        var store = new ConfigurationStore(sample.Folder, _log);

        var loaded = store.Load();

        Assert.NotNull(loaded);
        Assert.Equal((term, term, false), (loaded.Term, loaded.Promised, loaded.HasLostRevisions));
        Assert.Equal(primitives.Split(' '), XElement.Parse(loaded.Xml).Descendants("primitive").Attributes("id").Select(id => id.Value));
        Assert.Equal(
            Enumerable.Range(0, revisions).Reverse().Select(epoch => $"0.{epoch}.0"),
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
        Assert.Equal(revisions + 1, store.List().Count(revision => !revision.IsDropped));
        Assert.False(store.HasDamagedFiles);
        Assert.Empty(_log.Entries);
    }

    [Fact]
    public void The_promises_about_watchdogs_open()
    {
        using var sample = new StoredSample("0.3.0/node1/promises.json");

        var loaded = new PromiseStore(sample.Folder, _log).Load();

        Assert.NotNull(loaded);
        Assert.Equal(new uint[] { 1, 2, 3 }.Select(id => new WatchdogPromise(id, $"n{id}", 1, WatchdogStatus.Off, 0, null)), loaded.Nodes);
        Assert.Equal(0, loaded.BindingMs);
        Assert.Empty(_log.Entries);
    }

    private static void AssertSameXml(string expected, string actual) =>
        Assert.Equal(XElement.Parse(expected).ToString(), XElement.Parse(actual).ToString());
}
