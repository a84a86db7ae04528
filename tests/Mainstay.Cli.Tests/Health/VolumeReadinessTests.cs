using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Cli.Tests.Health;

/// <summary>What a host concludes about DRBD's module, its next kernel, and the storage of a copy.</summary>
public sealed class VolumeReadinessTests
{
    private const string Menu = """
        function load_video {
          insmod all_video
        }
        menuentry 'Debian' --class os $menuentry_id_option 'simple' {
          linux /boot/vmlinuz-6.1.0-10-amd64 root=/dev/sda1
        }
        submenu 'Advanced' $menuentry_id_option 'advanced' {
          menuentry 'Debian, 10' $menuentry_id_option 'ten' {
            linux /boot/vmlinuz-6.1.0-10-amd64 root=/dev/sda1
          }
          menuentry 'Debian, 9' $menuentry_id_option 'nine' {
            linux /boot/vmlinuz-6.1.0-9-amd64 root=/dev/sda1
          }
        }
        """;

    [Theory]
    [InlineData("0", "saved_entry=1>1", "6.1.0-10-amd64")]
    [InlineData("1>1", "", "6.1.0-9-amd64")]
    [InlineData("Advanced>Debian, 9", "next_entry=", "6.1.0-9-amd64")]
    [InlineData("${saved_entry}", "saved_entry=advanced>nine", "6.1.0-9-amd64")]
    [InlineData("1>1", "next_entry=simple", "6.1.0-10-amd64")]
    [InlineData("${saved_entry}", "saved_entry=abc-5.14", "5.14.0-70.el9.x86_64")]
    public void The_next_kernel_is_the_default_of_GRUB(string usual, string variables, string release)
    {
        var files = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["/boot/grub/grub.cfg"] = $"set default=\"${{next_entry}}\"\nset default=\"{usual}\"\n{Menu}",
            ["/boot/grub/grubenv"] = variables,
            ["/boot/loader/entries/abc-5.14.conf"] = "title Rocky\nlinux /vmlinuz-5.14.0-70.el9.x86_64\n",
        };

        Assert.Equal(release, new NextKernel(files.GetValueOrDefault, ["/boot/vmlinuz-7.0"]).Find());
    }

    [Fact]
    public void Without_GRUB_the_next_kernel_is_the_newest()
    {
        string[] files = ["/boot/vmlinuz-6.9.0", "/boot/vmlinuz-6.12.1", "/boot/vmlinuz-0-rescue-ab", "/boot/initrd.img-7.0"];

        Assert.Equal("6.12.1", new NextKernel(_ => null, files).Find());
        Assert.Null(new NextKernel(_ => null, []).Find());
    }

    [Theory]
    [InlineData(null, false, "ready-drbd-missing")]
    [InlineData("version: 9.2.1\nsrcversion: 1", false, null)]
    [InlineData("version: 9.2.1\nsrcversion: 1", true, "ready-drbd-unsigned")]
    [InlineData("version: 9.3.0\nsig_id: PKCS#7", true, null)]
    [InlineData("version: 8.4.11\nsig_id: PKCS#7", true, "ready-drbd-changes")]
    public void The_next_kernel_needs_a_module_like_the_loaded_one(string? modinfo, bool hasSecureBoot, string? code)
    {
        var module = modinfo is null ? null : DrbdModuleFile.Parse(modinfo);

        Assert.Equal(code, DrbdModuleProbe.ProblemOf(new DrbdPlatform("6.2", ["debian"], hasSecureBoot), module, "9.2.1")?.Code);
    }

    [Theory]
    [InlineData("0 245760 thin-pool 1 11/1024 1728/1920 - rw discard_passdown", 90)]
    [InlineData("0 245760 thin-pool 1 1000/1024 10/1920 - rw", 97)]
    [InlineData("", null)]
    public void A_pool_fills_with_data_or_with_meta_data(string status, int? percent) =>
        Assert.Equal(percent, VolumeProbe.PercentOfPool(status));

    [Fact]
    public void A_connection_excuses_only_a_firewall_without_a_rule_against_the_port()
    {
        Assert.True(VolumeProbe.IsClosed(new FirewallRules([], DropsByDefault: true), 7800, isConnected: false));
        Assert.False(VolumeProbe.IsClosed(new FirewallRules([], DropsByDefault: true), 7800, isConnected: true));
        Assert.True(VolumeProbe.IsClosed(new FirewallRules([new("tcp", 7800, 7800, Drops: true)], false), 7800, isConnected: true));
    }
}
