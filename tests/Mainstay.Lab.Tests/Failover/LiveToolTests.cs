using System.Text.RegularExpressions;
using Mainstay.Lab.Tests.Harness;

namespace Mainstay.Lab.Tests.Failover;

/// <summary>The native tools at a running cluster, and what its log and an external agent are told of their work.</summary>
[LabLoad(isBusy: false)]
public sealed class LiveToolTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task A_resource_is_asked_about_and_made_to_fail_by_hand()
    {
        using var cluster = await ServiceCluster.UpAsync("tools-resource", stack: new MainstayStack());
        var (lab, owner) = (cluster.Lab, cluster.Owner!);
        lab.Shell(owner, "crm_resource --wait");
        Assert.Contains("Resource www is running", lab.Shell(owner, "crm_resource --why -r www"));
        Assert.Matches("[0-9a-f]{32}", lab.Shell(owner, $"crm_resource --digests -r vip -N {owner}"));
        Assert.Contains("returned 0", lab.Shell(owner, "crm_resource --force-check -r vip"));

        lab.Write(owner, "/run/tell", "#!/bin/sh\necho $CRM_notify_rsc $CRM_notify_task $CRM_notify_rc >>/run/told\n", isExecutable: true);
        lab.Start(owner, "crm_mon", "--output-as=none", "--external-agent", "/run/tell");

        // Nothing tells when crm_mon has begun to listen.
        await LabCluster.UntilAsync("the external agent hears of a recovery", Limit, () =>
        {
            var told = lab.Shell(owner, $"crm_resource --fail -r www -N {owner} && crm_resource --wait && touch /run/told && cat /run/told");
            return (told.Contains("www start 0", StringComparison.Ordinal), told);
        });
        Assert.Matches("value=[1-9]", lab.Shell(owner, $"crm_failcount -G -r www -N {owner}"));
    }

    [Fact]
    public async Task Fencing_by_hand_is_in_history_and_log_and_its_failure_is_no_mere_remark()
    {
        using var cluster = await ServiceCluster.UpAsync("tools-fencing", stack: new MainstayStack());
        var (lab, owner) = (cluster.Lab, cluster.Owner!);
        var target = ServiceCluster.Nodes.First(node => node != owner);
        lab.Shell(owner, "stonith_admin -Q fence");
        Assert.Contains(target, lab.Shell(owner, "stonith_admin -s fence"));

        lab.Lab("fencemode", target, "fail");
        Assert.NotEqual(0, lab.Try(owner, "stonith_admin", "--fence", target).ExitCode);
        await LabCluster.UntilAsync("the log has a warning about the fencing", Limit, () =>
        {
            var log = lab.Shell(owner, "cat /var/log/mainstay/manager.log");
            return (Regex.IsMatch(log, $"(warn|fail): .*fencing: .*{target}"), log);
        });
        lab.Lab("fencemode", target, "ok");
        lab.Exec(owner, "stonith_admin", "--fence", target);
        await cluster.UntilOnlineAsync(owner, Limit, [.. ServiceCluster.Nodes.Where(node => node != target)]);

        Assert.Contains(target, lab.Exec(owner, "stonith_admin", "--history", "*"));
        lab.Exec(owner, "stonith_admin", "--history", "*", "--cleanup");
        Assert.DoesNotContain(target, lab.Exec(owner, "stonith_admin", "--history", "*"));
    }

    [Fact]
    public async Task Success_is_said_only_for_what_was_done()
    {
        using var cluster = await ServiceCluster.UpAsync("tools-honest", stack: new MainstayStack());
        var lab = cluster.Lab;
        lab.Shell("n1", "pcs resource create d ocf:mainstay:Dummy && pcs constraint location add home d n1 score=INFINITY --wait");
        Fails("pcs resource move d n2", "nothing was changed");
        Assert.DoesNotContain("cli-prefer", lab.Shell("n1", "cibadmin -Q"));
        lab.Shell("n1", "pcs constraint delete home && pcs constraint location add home d n1 score=50");
        Fails("pcs resource move d n2", "'cli-prefer-d' is kept");
        Assert.Contains("n3", lab.Shell("n1", "pcs resource meta d resource-stickiness=100 && pcs resource move d n3 && crm_resource -W -r d"));
        Assert.DoesNotContain("cli-prefer", lab.Shell("n1", "cibadmin -Q"));

        lab.Shell("n1", "pcs resource restart d && pcs resource unmanage d");
        Fails("pcs resource restart d", "has not stopped");
        Fails("pcs resource disable d --wait", "still running");
        Fails("pcs quorum device add model net host=n3 algorithm=lms", "no quorum device answers");
        Assert.Contains("'Off' is not a valid value of target-role", lab.Shell("n1", "crm_resource -r d --meta -p target-role -v Off 2>&1"));

        void Fails(string command, string reason)
        {
            var result = lab.Try("n1", "sh", "-c", command);
            Assert.True(result.ExitCode == 1 && result.Error.Contains(reason, StringComparison.Ordinal), $"{command}: {result}");
        }
    }
}
