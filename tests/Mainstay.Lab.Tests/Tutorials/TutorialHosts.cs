using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Lab.Tests.Package;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Tutorials;

/// <summary>
/// Three lab hosts on which the commands of a tutorial are typed unchanged, on a terminal. This is all that the lab substitutes,
/// here or in <c>host.sh</c>:
/// <code>
/// names, addresses   The hosts become node1 to node3, with 192.168.1.11 to .13. The lab's switch is the client.
/// apt-get            It installs the package under test. Debian's packages must be on the machine already.
///                    With MAINSTAY_PACKAGE_FORMAT=rpm or tar, it installs the RPM with dnf, or the tarball.
/// checkout, .NET     Empty folders cover both on the hosts, so the product has only what its package brings.
/// fence_apc          The real agent checks the parameters, but the lab's power controller does the switching.
/// ssh                root has a key for all hosts, and knows their host keys.
/// watchdog           The hosts have none.
/// a power cut        The lab switches the host off, because not every kernel has /proc/sysrq-trigger.
/// a boot             A host starts its enabled services only when the page next types a command on it.
/// copy and paste     "host join NODE ..." stands for the line that "host invite" has printed on that node.
/// </code>
/// </summary>
internal sealed partial class TutorialHosts : IDisposable
{
    private const string PowerCut = "echo o >/proc/sysrq-trigger";

    private static readonly string[] s_nodes = ["node1", "node2", "node3"];
    private static readonly string s_script = Path.Combine(Repository.Root, "tests", "Mainstay.Lab.Tests", "Tutorials", "host.sh");
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(180);

    private static readonly string[] s_environment =
    [
        "PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "SHELL=/bin/bash",
        "LANG=C.UTF-8", "TERM=xterm", "NO_COLOR=1", "PAGER=cat",
    ];

    private readonly PackagedHosts _hosts = PackagedHosts.BeforeInstallation(s_nodes.Length);
    private readonly Dictionary<string, string> _invitations = [];

    private string Share => _hosts.Lab.SharedPath("tutorial");

    /// <summary>Types every command of a page, and fails at the first one that fails or prints something else.</summary>
    public static async Task FollowAsync(string page)
    {
        var steps = TutorialPage.Read(page);
        Assert.NotEmpty(steps);
        using var hosts = new TutorialHosts();
        hosts.Prepare();
        var firstTrial = steps.Find(step => step.Command == PowerCut) ?? steps[^1];
        foreach (var step in steps)
        {
            if (ReferenceEquals(step, firstTrial)) await hosts.RequireNoAlarmAsync();
            var names = step.Host == "each" ? s_nodes : [step.Host];
            await Task.WhenAll(names.Select(name => Task.Run(() => hosts.TypeAsync(step with { Host = name }))));
        }
    }

    public void Dispose() => _hosts.Dispose();

    private static string LabName(string host) => host == "client" ? "sw" : host.Replace("node", "n");

    private static IEnumerable<string> DialogueIn(string output) =>
        output.Split('\n').Where(line => line.EndsWith('⏎')).SelectMany(line => line.TrimEnd('⏎').Split(": ", 2));

    private string FindPackage()
    {
        var debianPackage = Path.GetFullPath(PackagedHosts.Package!);
        var folder = Path.GetDirectoryName(debianPackage)!;
        var architecture = _hosts.Run("uname -m");
        return Environment.GetEnvironmentVariable("MAINSTAY_PACKAGE_FORMAT") switch
        {
            null or "deb" => debianPackage,
            "rpm" => Assert.Single(Directory.GetFiles(folder, $"mainstay-*.{architecture}.rpm")),
            "tar" => Assert.Single(Directory.GetFiles(folder, $"mainstay-*-{architecture}.tar.xz")),
            var other => throw new InvalidOperationException($"MAINSTAY_PACKAGE_FORMAT is '{other}': give deb, rpm or tar"),
        };
    }

    private void Prepare()
    {
        _hosts.Run($"{s_script} share {Share} {FindPackage()}");
        _hosts.Run($"{s_script} prepare {Share}", "all");
        _hosts.Run("ip address add 192.168.1.50/24 dev br0", "sw");
        var key = _hosts.Run("ssh-keygen -q -t ed25519 -N '' -f /var/tmp/key; base64 -w 0 /var/tmp/key");
        _hosts.Run($"echo {key} | base64 -d >/var/tmp/key", "all");
        _hosts.Lab.RunHostStep("all", "start-ssh", "/var/tmp/key");
    }

    private Task BootAsync(string host) => _hosts.UntilAsync(
        $"{Share}/host.sh boot {Repository.Root} {RuntimeEnvironment.GetRuntimeDirectory()} && test ! -e {s_script}", host);

    private async Task TypeAsync(TutorialStep step)
    {
        var host = LabName(step.Host);
        if (host != "sw") await BootAsync(host);
        if (step.Command == PowerCut)
        {
            _hosts.Lab.PowerOff(host);
            return;
        }

        var printed = "";
        var limit = OnlyLooks().IsMatch(step.Command) ? s_limit : TimeSpan.Zero;
        await LabCluster.UntilAsync($"{step.Host}# {step.Command}\nThe page shows:\n{step.Output}\n", limit, () =>
        {
            var result = RunOnTerminal(host, WithInvitation(step.Command), DialogueIn(step.Output));
            printed = result.Output + result.Error;
            return (result.ExitCode == 0 && ShownOutput.Matches(step.Output, printed), $"{printed}(exit code {result.ExitCode})");
        });

        TestContext.Current.TestOutputHelper?.WriteLine($"{DateTime.UtcNow:mm:ss.f} {step.Host}# {step.Command}\n{printed}");
        if (Invitation().Match(printed) is { Success: true } invitation) _invitations[step.Host] = invitation.Value;
    }

    // The agents of a database may still be setting their scores, so the check is repeated.
    private Task RequireNoAlarmAsync() => LabCluster.UntilAsync("a health check without an alarm", s_limit, () =>
    {
        var result = RunOnTerminal("n1", "mainstay health");
        TestContext.Current.TestOutputHelper?.WriteLine(result.Output);
        return (result.ExitCode == 0, result.Output);
    });

    private string WithInvitation(string command) =>
        Invitation().Match(command) is { Success: true } join ? _invitations[join.Groups["node"].Value] : command;

    private CommandResult RunOnTerminal(string host, string command, params IEnumerable<string> dialogue)
    {
        string[] terminal = [Path.Combine(Share, "answer.py"), $"cd /var/tmp\n{command}", .. dialogue];
        return _hosts.Lab.Try(host, ["sh", "-c", "exec env -i \"$@\" </dev/null", "sh", .. s_environment, .. terminal]);
    }

    // The cluster works in the background. Like a reader, the test repeats a command that changes nothing until the result appears.
    [GeneratedRegex(@"^curl |^(psql|mysql) .*""SELECT |^(mainstay|pcs) (\w+ )*(status|history)\b|^mainstay node attribute$")]
    private static partial Regex OnlyLooks();

    [GeneratedRegex(@"mainstay host join (?<node>\w+) .*")]
    private static partial Regex Invitation();
}
