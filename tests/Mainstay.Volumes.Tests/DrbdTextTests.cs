using Mainstay.Volumes.Core.Keeping;
using Mainstay.Volumes.Drbd;
using Mainstay.Volumes.Keeping;
using Mainstay.Volumes.Local;

namespace Mainstay.Volumes.Tests;

/// <summary>The outputs here are those of DRBD 8.4.11 with drbd-utils 9.22.</summary>
public sealed class DrbdTextTests
{
    private const string Source = """
        exists resource name:r0 role:Primary suspended:no write-ordering:flush
        exists connection name:r0 peer-node-id:0 conn-name:peer connection:Connected role:Secondary congested:no
        exists device name:r0 volume:0 minor:7 disk:UpToDate size:65496 read:4564 written:12 upper-pending:0 lower-pending:0 blocked:no
        exists peer-device name:r0 volume:0 replication:SyncSource peer-disk:Inconsistent resync-suspended:no out-of-sync:60932
        exists -
        """;

    [Fact]
    public void The_source_of_a_resync_is_read()
    {
        var status = DrbdStatus.Parse(Source);

        var expected = new DrbdFacts(DiskState.UpToDate, DrbdLink.Connected)
        {
            IsPrimary = true,
            PeerDisk = DiskState.Inconsistent,
            Activity = DrbdActivity.Sending,
            Bytes = 65496L << 10,
            OutOfSyncBytes = 60932L << 10,
        };
        Assert.Equal(expected, status.ToFacts());
        Assert.Equal("7", status.Minor);
    }

    [Fact]
    public void An_unknown_resource_has_no_disk_and_no_connection() =>
        Assert.Equal(new DrbdFacts(DiskState.Diskless, DrbdLink.StandAlone), DrbdStatus.Parse("exists -\n").ToFacts());

    [Theory]
    [InlineData("Failed")]
    [InlineData("Attaching")]
    [InlineData("Negotiating")]
    public void A_disk_between_two_states_is_no_disk(string word) =>
        Assert.Equal(DiskState.Diskless, Read(" disk:UpToDate", $" disk:{word}").Disk);

    [Theory]
    [InlineData("BrokenPipe")]
    [InlineData("Timeout")]
    [InlineData("Connecting")]
    public void A_broken_connection_says_nothing_about_the_other_disk(string word)
    {
        var facts = Read("connection:Connected", $"connection:{word}");

        Assert.Equal((DrbdLink.Connecting, DiskState.Unknown), (facts.Link, facts.PeerDisk));
    }

    [Fact]
    public void Only_a_wait_for_the_handler_is_a_freeze()
    {
        Assert.True(Read(" suspended:no", " suspended:user,fencing").IsFrozen);
        Assert.False(Read(" suspended:no", " suspended:user").IsFrozen);
    }

    [Fact]
    public void A_disk_that_only_reads_makes_progress_too() =>
        Assert.Equal(4564 + 12, Read("lower-pending:0", "lower-pending:3").BusyDiskProgress);

    [Theory]
    [InlineData(0, 12)]
    [InlineData(2, 4564 + 12)]
    public void Reads_are_no_progress_while_a_write_waits_only_for_the_own_disk(int sentToPeer, long progress)
    {
        var text = Source.Replace("lower-pending:0", "lower-pending:3", StringComparison.Ordinal)
            .Replace("out-of-sync:", $"pending:{sentToPeer} out-of-sync:", StringComparison.Ordinal);

        Assert.Equal(progress, DrbdStatus.Parse(text).ToFacts(isWriting: true).BusyDiskProgress);
    }

    [Fact]
    public void Identifiers_lose_the_bit_of_the_role()
    {
        var generation = DrbdStatus.GenerationOf("7E3C56D1A0B2C4F5:1A2B3C4D5E6F7081:0000000000000004:00000000000000A0:1:1:1:0:0:1:0\n")!;

        Assert.Equal(("7E3C56D1A0B2C4F4", "1A2B3C4D5E6F7080"), (generation.Current, generation.Base));
        Assert.Equal(["00000000000000A0"], generation.Earlier);
    }

    [Fact]
    public void A_blank_disk_has_no_generation_and_a_failed_one_no_identifiers()
    {
        const string Zero = "0000000000000000";

        Assert.Null(DrbdStatus.GenerationOf($"0000000000000004:{Zero}:{Zero}:{Zero}:0:0:0:0:0:0:0")!.Current);
        Assert.Null(DrbdStatus.GenerationOf("No uuids found in reply!"));
    }

    [Fact]
    public void Progress_belongs_to_its_own_device()
    {
        const string Text = """
            version: 8.4.11 (api:1/proto:86-101)
            1000: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----
                ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0
            1001: cs:VerifyS ro:Primary/Secondary ds:UpToDate/UpToDate C r-----
                ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0
                [==>.................] verified: 18.8% (54232/65496)K
            """;

        Assert.Equal(18.8, DrbdProgress.OfProcFile(Text, "1001"));
        Assert.Equal(100, DrbdProgress.OfProcFile(Text, "1000"));
    }

    [Fact]
    public void A_state_that_passes_between_two_looks_is_counted()
    {
        var events = new DrbdEvents("r0", () => { });
        events.Take("exists -");
        var before = events.ReadDiskChanges();

        events.Take("change peer-device name:r0 volume:0 peer-disk:Outdated");
        Assert.Equal(before, events.ReadDiskChanges());

        events.Take("change device name:r0 volume:0 minor:0 disk:Outdated");
        events.Take("change device name:r0 volume:0 minor:0 disk:UpToDate");
        Assert.Equal(before + 1, events.ReadDiskChanges());
    }

    [Fact]
    public void No_path_or_node_name_of_a_user_enters_the_file()
    {
        var text = $"{FileFor(host: "odd\"host")}";

        Assert.DoesNotContain("files", text, StringComparison.Ordinal);
        Assert.Contains("on \"odd\\\"host\" { address ipv4 192.0.2.1:7800; }", text, StringComparison.Ordinal);
        Assert.Contains("on \"mainstay-peer\" { address ipv4 192.0.2.2:7800; }", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "disk {", "net {")]
    [InlineData(true, "net {", "handlers {")]
    public void Each_version_has_fencing_in_its_own_section(bool isForNine, string section, string next)
    {
        var text = $"{FileFor("n1") with { IsForNine = isForNine }}";

        Assert.Contains("fencing resource-and-stonith;", text.Split(section)[1].Split(next)[0], StringComparison.Ordinal);
        Assert.Equal(isForNine, text.Contains("auto-promote no;", StringComparison.Ordinal));
        Assert.Equal(isForNine, text.Contains("node-id 1;", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData("a\"; }")]
    public void A_secret_that_would_break_the_file_is_refused(string secret) =>
        Assert.False(new VolumeQuestion(VolumeParametersTests.Sample, secret).HasValidSecret);

    [Fact]
    public void The_journal_leaves_out_the_counting()
    {
        var record = VolumeRecord.First(VolumeParametersTests.Sample, "n1");

        Assert.Null(StepText.Of(new VolumeStep.WriteRecord(record with { Counts = [new("n1", 6)] }), record));
        Assert.NotNull(StepText.Of(new VolumeStep.WriteRecord(record with { Primary = "n1" }), record));
    }

    private static DrbdConfiguration FileFor(string host) =>
        new(new LocalVolume("data"), new VolumeQuestion(VolumeParametersTests.Sample, "secret"), "n1", host, "/usr/lib/mainstay/handler");

    private static DrbdFacts Read(string words, string replacement) =>
        DrbdStatus.Parse(Source.Replace(words, replacement, StringComparison.Ordinal)).ToFacts();
}
