using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Hosts;

/// <summary>Clusters that are run from one place, on hosts that have the package.</summary>
[LabLoad(isBusy: true, IsHeavy = true)]
public sealed class HostScriptTests
{
    [Theory(SkipTestWithoutData = true)]
    [MemberData(nameof(HostScript.Names), false, MemberType = typeof(HostScript))]
    public Task What_an_administrator_types_has_its_effect(string name) => HostScript.RunAsync(name);

    [Fact]
    public async Task The_six_commands_of_getting_started_give_an_address_that_fails_over()
    {
        var typed = File.ReadLines(Path.Combine(Repository.Root, "docs", "tutorials", "first-cluster.md"))
            .Select(line => Regex.Match(line, "^    (each|others|node1)# (.*)")).Where(match => match.Success).ToList();
        Assert.InRange(typed.Count, 1, 6);
        using var script = new HostScript();
        await script.PlayAsync(typed.Select(match => InLab(match.Groups[1].Value, match.Groups[2].Value)).Prepend("up 3"));
        await script.PlayAsync(
            "n1 until: ip address | grep -q 10.77.0.100/ || pcs resource status | grep -q Started",
            "n1: pcs constraint location WebVIP prefers n3 --wait=60",
            "n3: ip address | grep 10.77.0.100/",
            "lab poweroff n3",
            "n1 until: pcs resource status | grep -q 'Started n[12]'",
            "sw until: ping -c1 -W1 10.77.0.100");
    }

    // The lab has other names, another network and its own power switch; a folder stands in for the clipboard.
    private static string InLab(string where, string command) => where switch
    {
        "each" when command.StartsWith("apt-get install ./mainstay_", StringComparison.Ordinal) => "install all",
        "others" => $"n2,n3: {command} >$SHARE/$(hostname)",
        _ when command.StartsWith("mainstay host join", StringComparison.Ordinal) => "n1: . $SHARE/n2; . $SHARE/n3",
        _ => "n1: " + Regex.Replace(command, "fence_apc .*", "fence_lab").Replace("node", "n").Replace("192.168.1.", "10.77.0."),
    };
}
