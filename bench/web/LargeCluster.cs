using System.Text;
using System.Threading.Channels;
using System.Xml.Linq;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Web.Bench;

/// <summary>
/// Stands in for the manager of a cluster that two processors cannot run. Its two states are the simulator's, with every resource
/// probed on every node: all is started, or the first node is in standby. It serves them in the manager's brief form.
/// </summary>
internal sealed class LargeCluster(byte[][] states) : IAsyncDisposable
{
    private const int Nodes = 32;
    private const int Groups = 250;
    private readonly Channel<string> _events = Channel.CreateUnbounded<string>();
    private TaskCompletionSource _unwatched = new();
    private WebApplication _application = null!;
    private int _changes;

    public static async Task<LargeCluster> StartAsync(string folder, Func<string[], string> tool)
    {
        var (file, states) = (Path.Combine(folder, "cib.xml"), new byte[2][]);
        await File.WriteAllTextAsync(file, Configuration());
        for (var index = 0; index < states.Length; index++)
        {
            if (index > 0) tool(["-f", file, "node", "standby", "node1"]);
            tool(["crm_simulate", "-Q", "-x", file, "-S", "-O", file]);
            var cib = XDocument.Load(file);
            cib.Descendants("lrm_resource").Where(history => history.Elements().All(one => (int)one.Attribute("rc-code")! == 7
                && (string?)one.Attribute("operation") == "monitor")).Remove();
            states[index] = Encoding.UTF8.GetBytes(cib.ToString());
        }

        var cluster = new LargeCluster(states);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.ListenUnixSocket(Path.Combine(folder, "manager.sock")));
        cluster._application = builder.Build();
        cluster._application.Run(cluster.AnswerAsync);
        await cluster._application.StartAsync();
        Console.WriteLine($"{Groups * 4} resources on {Nodes} nodes: a brief CIB of {states[0].Length / 1e6:0.0} MB");
        return cluster;
    }

    /// <summary>Goes to the other state; returns when, in milliseconds since 1970.</summary>
    public async Task<double> ChangeAsync()
    {
        // A change in a quiet cluster, not the tail of the one before.
        await Task.Delay(TimeSpan.FromSeconds(1.5));
        _changes++;
        var now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        await _events.Writer.WriteAsync($$"""data: {"kind":"cib","time":{{now}},"text":"changed"}""" + "\n\n");
        return now;
    }

    public Task UntilUnwatchedAsync() => _unwatched.Task;

    public ValueTask DisposeAsync() => _application.DisposeAsync();

    private static string Configuration()
    {
        static string Each(int count, Func<int, string> text) => string.Concat(Enumerable.Range(1, count).Select(text));
        var groups = Each(Groups, group => $"<group id='g{group}'>" + Each(4, member =>
            $"<primitive id='r{group}-{member}' class='ocf' provider='mainstay' type='Dummy'><operations>"
            + $"<op id='m{group}-{member}' name='monitor' interval='10s'/></operations></primitive>") + "</group>");
        return $"""
            <cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="2">
              <configuration>
                <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                <nodes>{Each(Nodes, node => $"<node id='{node}' uname='node{node}'/>")}</nodes>
                <resources>{groups}</resources>
                <constraints/>
              </configuration>
              <status>{Each(Nodes, node => $"<node_state id='{node}' uname='node{node}' in_ccm='true' crmd='online' join='member' expected='member'/>")}</status>
            </cib>
            """;
    }

    private async Task AnswerAsync(HttpContext context)
    {
        var path = context.Request.Path.Value;
        if (path == "/v1/cib") await context.Response.Body.WriteAsync(states[_changes % 2]);
        if (path == "/v1/status") await context.Response.WriteAsync("""{"node":"node2","replica":"member","cibVersion":"0.1.0","clusterName":"large","nodes":[],"transition":{},"fencingProblems":[]}""");
        if (path == "/v1/fencing/history") await context.Response.WriteAsync("[]");
        if (path != "/v1/events") return;
        var unwatched = _unwatched = new TaskCompletionSource();
        try
        {
            await foreach (var line in _events.Reader.ReadAllAsync(context.RequestAborted)) await context.Response.WriteAsync(line);
        }
        finally
        {
            unwatched.SetResult();
        }
    }
}
