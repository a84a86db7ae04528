using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Mainstay.Cli;
using Mainstay.Cli.Commands.Demo;
using Mainstay.Cli.Tools;
using Mainstay.Client;

namespace Mainstay.Demo.Tests;

/// <summary>Nodes of the demo with a key and other quorum options. They share their corosync.conf and their key file.</summary>
internal sealed class LoopbackRing : IDisposable
{
    private readonly DemoLayout _layout;
    private readonly List<DemoNode> _nodes;

    /// <param name="size">Two or three nodes.</param>
    /// <param name="quorum">Lines for the section <c>quorum</c>, separated by semicolons.</param>
    public LoopbackRing(int size, string quorum)
    {
        var folder = Directory.CreateTempSubdirectory("ring-").FullName;
        _layout = DemoLayout.Create(new DemoOptions(Keep: false, Interactive: false, folder, TokenMs: 5000));
        _nodes = [.. _layout.Nodes.Take(size).Select(place => new DemoNode(_layout, place, AppContext.BaseDirectory))];
        var crypto = $"crypto_cipher: aes256\ncrypto_hash: sha256\nkeyfile: {KeyFile}";
        var text = File.ReadAllText(_layout.ConfigurationFile)
            .Replace("transport: knet", $"transport: knet\n{crypto}", StringComparison.Ordinal)
            .Replace("corosync_votequorum", $"corosync_votequorum\n{quorum.Replace(';', '\n')}", StringComparison.Ordinal);
        File.WriteAllText(_layout.ConfigurationFile, size == 3 ? text : Regex.Replace(text, @"node \{\s+name: node3[^}]*\}", ""));
        ReplaceKeyFile();
    }

    private string KeyFile => _layout.PathsOf(_layout.Nodes[0]).RingKey;

    public void ReplaceKeyFile() => File.WriteAllBytes(KeyFile, RandomNumberGenerator.GetBytes(256));

    public Task PowerOnAsync(int node)
    {
        _nodes[node - 1].PowerOn();
        return UntilAsync(node, "its manager", status => status is { Coordinator: not null, Replica: "member" });
    }

    /// <summary>Gives a new cluster the demo's service and its fence device.</summary>
    public void Configure(int node)
    {
        foreach (var (scope, xml) in DemoConfiguration.Sections(_layout))
        {
            var file = Path.Combine(_layout.Root, scope + ".xml");
            File.WriteAllText(file, xml);
            Run(node, $"cibadmin --modify --allow-create --scope {scope} --xml-file {file}");
        }
    }

    public async Task UntilAsync(int node, string what, Func<ManagerStatus, bool> condition) => await DemoCluster.WaitForAsync(
        _nodes[node - 1], what, condition, TimeSpan.FromMinutes(2), TestContext.Current.CancellationToken);

    /// <summary>Runs a command in the test's process. Without an exit code, any will do. With a keyboard, it may ask.</summary>
    public string Run(int node, string line, int? exitCode = 0, TextReader? keyboard = null)
    {
        using var output = new StringWriter();
        var variables = _layout.PathsOf(_nodes[node - 1].Place).Variables.ToDictionary();
        var terminal = TerminalFacts.Plain with { IsInteractive = keyboard is not null };
        var context = new ToolContext("mainstay", output, output, keyboard ?? TextReader.Null, variables.GetValueOrDefault, terminal);
        var code = ToolRegistry.Run(context, line.Split(' '));
        Assert.True(code == (exitCode ?? code), $"{line}: exit code {code}: {output}");
        return output.ToString();
    }

    public void Dispose()
    {
        foreach (var node in _nodes) node.CutPower();
        Directory.Delete(_layout.Root, recursive: true);
    }
}
