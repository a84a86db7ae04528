using Mainstay.Operations.Takeover;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Takeover;

/// <content>Rings that a new daemon cannot join.</content>
public sealed partial class TakeoverRunTests
{
    private static readonly RingFiles OldFiles = new(RingFiles.OfCorosync2, RingFiles.UsualKey);

    [Theory]
    [InlineData("sha256", "sha1", 1, "Problem: n2: totem.crypto_hash is 'sha256' in the running ring, and 'sha1' in corosync.conf")]
    [InlineData("crypto_cipher: aes256", "", 1, "'aes256' in the running ring, and not set in corosync.conf")]
    [InlineData("10.0.0.3", "10.0.0.4", 1, "nodelist.node.2.ring0_addr is '10.0.0.3'")]
    [InlineData("provider", "two_node: 1; provider", 1, "quorum.two_node is not set")]
    [InlineData("token", "interface {; mcastport: 6000; }; token", 1, "totem.interface.0.mcastport")]
    [InlineData("token", "key: secret; token", 1, "totem.key is not set in the running ring, and *** in")]
    [InlineData("5000", "9000", 0, "Note: n2: totem.token is '5000'")]
    [InlineData("nodeid: 1", "nodeid: 01", 0, "found nothing")]
    public void A_file_is_compared_with_the_running_ring(string before, string after, int code, string finding)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        hosts.All[1].Files = hosts.All[1].Files.With(before, after);

        var result = hosts.Run("check");

        Assert.Contains(finding, result.Text);
        Assert.Equal(code, result.Code);
    }

    [Theory]
    [InlineData(null, "does not say that it has version 2 or 3")]
    [InlineData("Corosync Cluster Engine, version '2.4.6'", "Corosync 2.4.6 runs, but 3.1.7 is installed")]
    public void The_version_of_the_running_Corosync_counts(string? answer, string complaint)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker) { Corosync = CorosyncVersion.In(answer), InstalledCorosync = new(3, 1, 7) };

        Fail(hosts, "--yes", complaint);
        Assert.Empty(hosts.Changes);
    }

    [Fact]
    public void Different_keys_are_refused()
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        hosts.All[2].Files = hosts.All[2].Files with { Key = "other" };

        Fail(hosts, "--yes", "n3: the ring's key file is missing, or differs from that of n1");
        Assert.Empty(hosts.Changes);
    }

    [Theory]
    [InlineData(true, ClusterStack.Mainstay)]
    [InlineData(false, ClusterStack.Mainstay)]
    [InlineData(false, ClusterStack.Pacemaker)]
    public void A_key_that_was_replaced_under_the_ring_does_not_leave_it_split(bool isNoticed, ClusterStack end)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        foreach (var host in hosts.All) host.Files = host.Files with { Key = "other" };
        hosts.All[1].IsKeyNewer = isNoticed;
        if (!isNoticed) Fail(hosts, "--yes", "n1 has not joined the ring");

        Succeed(hosts, To(end));
        AssertWhole(hosts, end, maintenance: null);
    }

    [Theory]
    [InlineData(128, "", true)]
    [InlineData(16, "", false)]
    [InlineData(128, "key: secret", false)]
    public void Corosync_2_is_converted_and_gets_its_files_back(int keySize, string setting, bool keepsKey)
    {
        var files = OldFiles.With("secauth: on", setting) with { Key = new string('k', keySize) };
        var hosts = WithCorosync2(files);

        Succeed(hosts, To(ClusterStack.Mainstay));
        AssertWhole(hosts, ClusterStack.Mainstay, maintenance: null);
        Assert.Equal(keepsKey, hosts.All[0].Files.Key == files.Key);
        Assert.DoesNotContain("secret", hosts.All[0].Files.Conf);
        Assert.Equal(TakeoverRecord.ConversionFormat, hosts.ReadRecord("n1")!.Format);

        Succeed(hosts, To(ClusterStack.Pacemaker));
        Assert.All(hosts.All, host => Assert.Equal(files, host.Loaded));
    }

    [Theory]
    [InlineData(ClusterStack.Mainstay, ClusterStack.Mainstay)]
    [InlineData(ClusterStack.Mainstay, ClusterStack.Pacemaker)]
    [InlineData(ClusterStack.Pacemaker, ClusterStack.Mainstay)]
    [InlineData(ClusterStack.Pacemaker, ClusterStack.Pacemaker)]
    [Suite(Suite.Long)]
    public void A_conversion_that_is_killed_after_any_change_is_resumed_or_reversed(ClusterStack target, ClusterStack end)
    {
        var files = OldFiles with { Key = "short" };
        var whole = Prepare();
        Succeed(whole, To(target));
        foreach (var count in Enumerable.Range(1, whole.Changes.Count))
        {
            var hosts = Prepare();
            Kill(hosts, target, () => hosts.Changes.Count == count);
            if (hosts.ReadRecord("n1")?.Step == TakeoverStep.Release) Succeed(hosts, To(target));

            Succeed(hosts, To(end));
            AssertWhole(hosts, end, maintenance: null);
            Assert.All(hosts.All, host => Assert.Equal(end == ClusterStack.Pacemaker ? files : hosts.All[0].Loaded, host.Files));
        }

        StrictHosts Prepare()
        {
            var prepared = WithCorosync2(files);
            Succeed(prepared, To(Other(target)));
            prepared.Changes.Clear();
            return prepared;
        }
    }

    [Theory]
    [InlineData(null, "", "needs its own configuration")]
    [InlineData("10.0.0.3", "10.0.0.9", "needs its own configuration")]
    [InlineData("expected_votes: 3", "expected_votes: 2", "needs its own configuration")]
    [InlineData("sha1", "md5", "has other settings than on n1")]
    public void The_way_back_to_Corosync_2_needs_a_file_that_fits(string? before, string after, string complaint)
    {
        var hosts = WithCorosync2(OldFiles);
        Succeed(hosts, To(ClusterStack.Mainstay));
        hosts.Changes.Clear();
        hosts.All[1].Prepared.Clear();
        if (before is not null) hosts.All[1].Prepared[ClusterStack.Pacemaker] = OldFiles.With(before, after);

        Fail(hosts, To(ClusterStack.Pacemaker), complaint);
        Assert.Empty(hosts.Changes);
    }

    [Fact]
    public void No_ring_stops_under_an_sbd_that_has_started_since_the_check()
    {
        var hosts = KilledAfter("stop n3");
        hosts.All[2].RunsSbd = true;

        Fail(hosts, "--yes", "sbd or DLM runs on n3");
        Assert.All(hosts.All, host => Assert.True(host is { RunsRing: true, Installed: ClusterStack.Pacemaker }));
    }

    [Fact]
    public void A_record_of_an_earlier_release_changes_the_ring_node_by_node()
    {
        var record = TakeoverRecord.Parse("""{"format":1,"target":"Mainstay","step":"ChangePackages","nodes":[]}""", "n1");

        Assert.Equal(RingSwitch.OneByOne, record.RingSwitch);
    }

    private static StrictHosts WithCorosync2(RingFiles files)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker) { Corosync = new(2, 4, 6) };
        foreach (var host in hosts.All)
        {
            host.Files = files;
            host.Loaded = files;
        }

        return hosts;
    }
}
