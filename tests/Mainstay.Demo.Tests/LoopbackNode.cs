using System.Text.RegularExpressions;
using Mainstay.Api;
using Mainstay.Cli;
using Mainstay.Cli.Commands.Demo;
using Mainstay.Cli.Tools;
using Mainstay.Hosts;

namespace Mainstay.Demo.Tests;

/// <summary>A cluster of one node of the demo. The tools run in the test's process, which is much quicker.</summary>
/// <remarks>A process has only one such node at a time, so its tests share a collection.</remarks>
internal sealed class LoopbackNode : IDisposable
{
    private readonly DemoLayout _layout;
    private readonly DemoNode _node;

    public LoopbackNode()
    {
        _layout = DemoLayout.Create(new DemoOptions(Keep: false, Interactive: false, Directory: null, TokenMs: 5000));
        var ring = File.ReadAllText(_layout.ConfigurationFile);
        File.WriteAllText(_layout.ConfigurationFile, Regex.Replace(ring, @"node \{\s+name: node[23][^}]*\}", ""));
        _node = new DemoNode(_layout, _layout.Nodes[0], AppContext.BaseDirectory);
    }

    public HostPaths Paths => _layout.PathsOf(_node.Place);

    /// <summary>The folder of all files. It is also the root of the OCF agents.</summary>
    public string Folder => _layout.Root;

    public async Task StartAsync()
    {
        // The daemons inherit the variable.
        Environment.SetEnvironmentVariable("OCF_ROOT", Folder);
        _node.PowerOn();
        await DemoCluster.WaitForAsync(
            _node,
            "quorum",
            status => status is { HaveQuorum: true, Coordinator: not null, Replica: "member" },
            TimeSpan.FromMinutes(2),
            TestContext.Current.CancellationToken);
    }

    public HttpClient Connect() => ApiClient.Connect(
        $"https://{_node.Place.Address}:{_layout.AgentPort}", [new Hosts.Trust.HostCertificate(Paths).Fingerprint()]);

    public string Do(params string[] words)
    {
        var (code, output) = Run(words, input: "");
        Assert.True(code == 0, $"{string.Join(' ', words)}: {output}");
        return output;
    }

    /// <summary>All lines that the API's worker sends for an order.</summary>
    public string Serve(WorkOrder order) => Run(["api", "serve"], ContractJson.Write(order)).Output;

    public void Dispose()
    {
        _node.CutPower();
        Environment.SetEnvironmentVariable("OCF_ROOT", null);
        Directory.Delete(Folder, recursive: true);
    }

    private (int Code, string Output) Run(string[] words, string input)
    {
        using var output = new StringWriter();
        var variables = Paths.Variables.ToDictionary();
        var context = new ToolContext(
            "mainstay", output, output, new StringReader(input), variables.GetValueOrDefault, TerminalFacts.Plain);
        return (ToolRegistry.Run(context, words), output.ToString());
    }
}
