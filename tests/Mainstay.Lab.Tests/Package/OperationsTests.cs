namespace Mainstay.Lab.Tests.Package;

/// <summary>The remedies of docs/operations/troubleshooting.md, each after its symptom.</summary>
[LabLoad(isBusy: true)]
public sealed class OperationsTests
{
    private const string IsServed = "crm_resource -W -r web | grep -q n1";

    [Fact]
    public async Task The_last_node_of_three_serves_again_though_its_fence_device_is_broken()
    {
        using var hosts = new PackagedHosts(3);
        hosts.Run("""
            printf '#!/bin/sh\ncase "$* $(cat)" in *metadata*) exec fence_lab -o metadata;; *reboot*) exit 1; esac\n' >/usr/sbin/fence_broken
            chmod +x /usr/sbin/fence_broken
            pcs cluster setup lab n1 n2 n3; sed -i -e /watchdog/d -e /crypto/d /etc/corosync/corosync.conf; pcs cluster start
            """, "all");
        await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1 n2 n3'");
        hosts.Run("""
            pcs stonith create fence fence_broken pcmk_host_list=n1,n2,n3 --force
            pcs resource create web ocf:heartbeat:Dummy
            pcs constraint location web prefers n2=100 n1=50; crm_resource --wait
            """);

        hosts.Lab.PowerOff("n2");
        await hosts.UntilAsync("mainstay status --full | grep 'n2 cannot be fenced'");
        Assert.Contains("fenced", hosts.Run("mainstay explain node n2"));
        hosts.Run("mainstay stonith history; mainstay stonith config; mainstay stonith confirm n2 --yes");
        await hosts.UntilAsync(IsServed);

        hosts.Lab.PowerOff("n3");
        await hosts.UntilAsync($"mainstay status | grep 'partition WITHOUT quorum' && ! {IsServed}");
        hosts.Run("corosync-cfgtool -s; mainstay ring status; mainstay quorum expected-votes 1");
        await hosts.UntilAsync("mainstay status | grep 'n3 cannot be fenced'");
        hosts.Run("mainstay stonith confirm n3 --yes");
        await hosts.UntilAsync(IsServed);

        Assert.Contains("cli-ban", hosts.Run("mainstay resource ban web n1; crm_resource --wait; mainstay explain web on n1"));
        hosts.Run("mainstay resource clear web");
        await hosts.UntilAsync(IsServed);
    }
}
