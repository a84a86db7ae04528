using System.Text.RegularExpressions;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Hosts;

/// <summary>Types the examples of the help that need hosts or a running cluster.</summary>
[LabLoad(isBusy: true, IsHeavy = true)]
public sealed class HelpExampleTests
{
    [Fact]
    public async Task The_examples_of_the_help_work_on_a_cluster()
    {
        LabCluster.SkipWhereImpossible("certutil", "fence_ipmilan");
        var file = Path.Combine(Repository.Root, "tests", "Mainstay.Lab.Tests", "Hosts", "Scripts", "examples.part");
        var text = await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken);

        // The lab's hosts have other names, and they share /root with the machine.
        var inLab = Regex.Replace(text, @"\bnode(\d)\b", "n$1").Replace("/root/", "/var/tmp/");
        using var script = new HostScript();
        await script.PlayAsync(inLab.Replace("\\\n", "").Split('\n'));
    }
}
