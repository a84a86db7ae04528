using System.Text.RegularExpressions;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Lab.Tests.Package;
using Mainstay.Testing;
using Xunit.Sdk;

namespace Mainstay.Lab.Tests.Hosts;

/// <summary>
/// Plays what an administrator types, from a file in <c>Scripts</c>. Its lines:
/// <code>
/// needs dnf rpmbuild        skips the script where a program is missing
/// needs package *.rpm       skips it unless $PACKAGES, the folder of the Debian package, has such a file
/// needs sysroot             skips it unless the programs were linked against the old glibc in $SYSROOT
/// up 3 --links 2            hosts with systemd and the reference's packages
/// install n1,n2             Mainstay's package takes their place
/// lab poweroff n3           a command of the lab
/// play FILE                 the lines of another file
/// n1: COMMAND               has to succeed; $SHARE is a folder that all hosts see, $SCRIPTS this one, $ROOT the checkout
/// n1 exits 1: COMMAND       has to end with that code
/// n1 until: COMMAND         is repeated until it succeeds
///   ~ PATTERN, !~ PATTERN   what the command before has, or has not, printed
///   known-fault NAME ~ PATTERN   what it should have printed, or with !~ should not; see <see cref="KnownFault"/>
/// </code>
/// </summary>
internal sealed class HostScript : IDisposable
{
    private readonly DirectoryInfo _share = Directory.CreateDirectory(
        Path.Combine(AppContext.BaseDirectory, "share-" + Path.GetRandomFileName()));
    private PackagedHosts? _hosts;
    private string _printed = "";

    private static string Folder => Path.Combine(Repository.Root, "tests", "Mainstay.Lab.Tests", "Hosts", "Scripts");

    /// <summary>The scripts with, or without, programs of the reference; MAINSTAY_SCRIPTS narrows them by patterns.</summary>
    public static TheoryData<string> Names(bool withReference)
    {
        var patterns = Environment.GetEnvironmentVariable("MAINSTAY_SCRIPTS") ?? "*.txt";
        var names = patterns.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(pattern => Directory.GetFiles(Folder, pattern))
            .Select(file => Path.GetFileName(file))
            .Distinct();
        return [.. names.Where(name => name.StartsWith("real-", StringComparison.Ordinal) == withReference)];
    }

    public static async Task RunAsync(string name)
    {
        LabCluster.SkipWhereImpossible(
            "pcsd", "certutil", "nft", "xmllint", "prometheus", "prometheus-alertmanager", "ha_cluster_exporter");
        using var script = new HostScript();
        await script.PlayFileAsync(name);
    }

    public Task PlayFileAsync(string name) => PlayAsync(ReadLines(name));

    /// <summary>Plays the lines. After a failure, the logs of all hosts are kept, because the cause is often on another host.</summary>
    public async Task PlayAsync(params IEnumerable<string> lines)
    {
        try
        {
            await PlayLinesAsync(lines);
        }
        catch (XunitException failure) when (failure is not SkipException && _hosts is not null)
        {
            Assert.Fail($"{failure.Message}\n{_hosts.Lab.KeepLogs()}");
        }
    }

    public void Dispose()
    {
        _hosts?.Dispose();
        _share.Delete(recursive: true);
    }

    private static string[] ReadLines(string name) => File.ReadAllText(Path.Combine(Folder, name)).Replace("\\\n", "").Split('\n');

    private async Task PlayLinesAsync(IEnumerable<string> lines)
    {
        foreach (var line in lines.Select(line => line.Trim()).Where(line => line is [not '#', ..]))
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"{DateTime.UtcNow:mm:ss.f} {line}");
            switch (line.Split(' '))
            {
                case ["needs", "package", var pattern]: PackagedHosts.SkipWithout(pattern); break;
                case ["needs", "sysroot"]: Sysroot.SkipUnlessUsed(); break;
                case ["needs", .. var programs]: LabCluster.SkipWhereImpossible(programs); break;
                case ["up", var count, .. var options]: _hosts = PackagedHosts.BeforeInstallation(int.Parse(count), options); break;
                case ["install", var nodes]: _hosts!.Install(nodes); break;
                case ["lab", .. var words]: _printed = _hosts!.Lab.Lab(words); break;
                case ["play", var name]: await PlayLinesAsync(ReadLines(name)); break;
                case ["~" or "!~", ..]: AssertPrinted(line); break;
                case ["known-fault", var fault, "~" or "!~", ..]:
                    KnownFault.Expect(fault, () => AssertPrinted(line.Split(' ', 3)[2]));
                    break;
                default: await TypeAsync(line); break;
            }
        }
    }

    private void AssertPrinted(string expectation)
    {
        var signAndPattern = expectation.Split(' ', 2);
        var isPrinted = Regex.IsMatch(_printed, signAndPattern[1], RegexOptions.Multiline);
        Assert.True(isPrinted == (signAndPattern[0] == "~"), $"{expectation}\n{_printed}");
    }

    private async Task TypeAsync(string line)
    {
        var parts = line.Split(": ", 2);
        var head = parts[0].Split(' ');
        var variables = $"SHARE={_share.FullName} SCRIPTS={Folder} ROOT={Repository.Root} "
            + $"PACKAGES={PackagedHosts.Folder} SYSROOT={Sysroot.Folder}";
        var command = $"cd /var/tmp; export {variables}; {parts[1]}";
        if (head is [_, "until"])
        {
            await _hosts!.UntilAsync(command, head[0]);
            return;
        }

        var result = _hosts!.Lab.Try(head[0], "sh", "-ec", "exec 2>&1 </dev/null; " + command);
        _printed = result.Output + result.Error;
        if (result.ExitCode == (head is [_, "exits", var code] ? int.Parse(code) : 0)) return;
        Assert.Fail(
            $"{line}\nexit code {result.ExitCode}\n{_printed}\n{_hosts.Lab.Try(head[0], "journalctl", "-n", "20", "-o", "cat").Output}");
    }
}
