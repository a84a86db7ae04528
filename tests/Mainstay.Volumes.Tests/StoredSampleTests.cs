using System.Formats.Tar;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Testing;
using Mainstay.Volumes.Folders;
using Mainstay.Volumes.Local;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Tests;

/// <summary>The keeper and the agents open what every earlier release has stored about a volume.</summary>
public sealed class StoredSampleTests
{
    [Fact]
    public void A_record_opens_with_every_field()
    {
        var record = OpenWhole("0.5.0/keepers/volume/record.json", VolumeJson.Default.VolumeRecord);

        Assert.Equal((VolumeRecord.CurrentFormat, VolumeMode.Joining, "n1"), (record.Format, record.Mode, record.Owner));
        Assert.Equal(("5e3a91c4.2", 4690L), (record.TokenOf("n1"), record.CountOf("n2")));
        Assert.True(record.HasDisputedBlocks("n1"));
    }

    [Fact]
    public void The_parameters_of_a_resource_open_whole()
    {
        var lines = File.ReadAllLines(StoredSample.PathOf("0.5.0/keepers/volume/parameters.txt"));
        var values = lines.Select(line => line.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        var parameters = new VolumeParameters(values.GetValueOrDefault);

        var settings = parameters.Read();

        Assert.Empty(parameters.Problems);
        Assert.Equal(lines, VolumeParameters.Write(settings).Select(pair => $"{pair.Name}={pair.Value}"));
        Assert.Equal("/dev/vg0/mainstay-web", settings.First.Backing.PathOf("web"));
        Assert.Equal("/var/lib/mainstay-volumes/mainstay-web.volume", settings.Second.Backing.PathOf("web"));
    }

    [Fact]
    public void The_number_of_a_host_opens() =>
        Assert.Equal(4711, new CountFile(StoredSample.PathOf("0.5.0/keepers/volume/web.count")).Value);

    [Fact]
    public void The_note_of_a_mount_point_has_the_name_by_which_it_is_looked_up()
    {
        var note = StoredSample.PathOf("0.5.0/keepers/volume/mount-points/466f67779fc3044f");

        Assert.Equal(Path.GetFileName(note), MountPoint.KeyOf(File.ReadAllText(note)));
    }

    [Fact]
    public void The_files_of_a_started_volume_open_with_every_field()
    {
        var settings = OpenWhole("0.5.0/keepers/volume/run/settings", VolumeJson.Default.VolumeSettings);
        var applied = OpenWhole("0.5.0/keepers/volume/run/applied", VolumeSocketJson.Default.VolumeQuestion);
        var copy = OpenWhole("0.5.0/keepers/volume/run/folder-466f67779fc3044f.state", VolumeJson.Default.FolderCopy);

        Assert.Equal(new VolumeQuestion(settings, "sample"), applied);
        Assert.Equal((true, "/var/www.before-mainstay"), (copy.HasMovedIn, copy.RetiredAs));
    }

    [Fact]
    [Suite(Suite.Host)]
    public void A_folder_that_has_moved_in_is_found_and_is_not_overwritten()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        using var sample = new StoredSample("0.5.0/keepers/volume/content.tar");
        TarFile.ExtractToDirectory(Path.Combine(sample.Folder, "content.tar"), sample.Folder, overwriteFiles: false);

        using var store = new FolderStore(sample.Folder);
        using var data = store.OpenMoved("/var/www");

        Assert.True(store.HasMovedIn("/var/www"));
        Assert.Equal("hello\n", File.ReadAllText($"{data.Path}/index.html"));
        Assert.Equal("volume-folder-moved-in", Assert.Throws<KeeperException>(() => store.OpenForCopy("/var")).Reason.Code);
    }

    /// <summary>A field that the reader has dropped would be missing from the second text.</summary>
    private static T OpenWhole<T>(string sample, JsonTypeInfo<T> type)
        where T : class
    {
        var text = File.ReadAllText(StoredSample.PathOf(sample));
        var value = KeeperJson.TryRead(text, type);
        Assert.NotNull(value);
        Assert.Equal(text, JsonSerializer.Serialize(value, type));
        return value;
    }
}
