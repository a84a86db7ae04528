using System.Diagnostics;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Api;

/// <summary>The API's worker and the tools in this process, on a file with three running nodes, a fence device and a group.</summary>
internal sealed class ApiConsole : IDisposable
{
    public const string Password = "s3cret pw";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-api-");

    public ApiConsole()
    {
        var nodes = Enumerable.Range(1, 3).ToList();
        File.WriteAllText(CibPath, $"""
            <cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
              <configuration>
                <crm_config><cluster_property_set id="cib-bootstrap-options">
                  <nvpair id="name" name="cluster-name" value="c"/><nvpair id="limit" name="batch-limit" value="9"/>
                </cluster_property_set></crm_config>
                <nodes>{string.Concat(nodes.Select(id => $"<node id='{id}' uname='n{id}'/>"))}</nodes>
                <resources>
                  <primitive id="power" class="stonith" type="fence_test"><instance_attributes id="power-i">
                    <nvpair id="power-ip" name="ip" value="192.0.2.1"/><nvpair id="power-pw" name="password" value="{Password}"/>
                  </instance_attributes></primitive>
                  <group id="g">
                    <primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/><primitive id="b" class="ocf" provider="heartbeat" type="Dummy"/>
                  </group>
                </resources>
                <constraints><rsc_location id="home" rsc="g" node="n2" score="10"/></constraints>
              </configuration>
              <status>{string.Concat(nodes.Select(id => $"<node_state id='{id}' uname='n{id}' in_ccm='true' crmd='online' join='member' expected='member'/>"))}</status>
            </cib>
            """);
        Settle();
    }

    public string CibPath => Path.Combine(_folder.FullName, "cib.xml");

    public IReadOnlyList<string> Scopes { get; set; } = ApiScopes.All;

    /// <summary>What stands in for the agents of the host: a catalog, or the options that name folders of agents.</summary>
    public object Agents { get; init; } = new PcsConsole.TestAgents();

    /// <summary>What stands in for the running cluster, in place of the file.</summary>
    public object? Cluster { get; set; }

    /// <summary>The socket of a manager that is asked in place of the file.</summary>
    public string? ManagerSocket { get; set; }

    public string Output { get; private set; } = "";

    public string Error { get; private set; } = "";

    public string Version => Get<ClusterView>("state").Version;

    /// <summary>The configuration in words, which know no ids of pairs.</summary>
    public string Text => Do("crm", "configure", "save", "-");

    public XElement ById(string id) => XDocument.Load(CibPath).Descendants().First(element => element.Attribute("id")?.Value == id);

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>Carries out the plan, as a cluster would.</summary>
    public void Settle(params string[] options) => Do(["crm_simulate", "-x", CibPath, "-S", "-O", CibPath, .. options]);

    public string Write(byte[] content)
    {
        File.WriteAllBytes(CibPath + ".crm", content);
        return CibPath + ".crm";
    }

    public string Do(params string[] words) => Run(words) == 0 ? Output : throw new InvalidOperationException($"{string.Join(' ', words)}: {Error}{Output}");

    public int Run(string[] words, TextReader? input = null, TimeProvider? clock = null)
    {
        using StringWriter output = new(), error = new();
        var context = new ToolContext("mainstay", output, error, input ?? TextReader.Null, Variable, TerminalFacts.Plain)
        {
            StandIns = Cluster is null ? [Agents] : [Agents, Cluster],
            Clock = clock ?? TimeProvider.System,
        };
        var code = ToolRegistry.Run(context, words);
        (Output, Error) = (output.ToString(), error.ToString());
        return code;
    }

    public T Get<T>(string operation, params (string Name, string Value)[] arguments) => Serve<T>(operation, arguments, change: null);

    public ChangePreview Preview(ChangeRequest change) => Serve<ChangePreview>("preview", [], change);

    /// <summary>The task's last state; the verdict is read only when a trial waits for it.</summary>
    public TaskView Start(ChangeRequest change, Func<string?>? verdict = null, TimeProvider? clock = null) =>
        Serve<TaskView>("start", [], change, verdict, clock);

    /// <summary>Has a real shell split a script into its commands, and runs them here.</summary>
    public void Play(string script)
    {
        const string Recorder = "for n in pcs crm cibadmin; do eval \"$n() { printf '%s\\\\1' $n \\\"\\$@\\\"; cat; printf '\\\\2'; }\"; done\n";
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-ec", Recorder + script]) { UseShellExecute = false, RedirectStandardInput = true, RedirectStandardOutput = true })!;
        shell.StandardInput.Close();
        foreach (var parts in shell.StandardOutput.ReadToEnd().Split('\u0002', StringSplitOptions.RemoveEmptyEntries).Select(call => call.Split('\u0001')))
        {
            Assert.True(Run(parts[..^1], new StringReader(parts[^1])) == 0, $"{script}\n{Error}{Output}");
        }
    }

    public string? Variable(string name) => name switch
    {
        "CIB_file" => Cluster is null && ManagerSocket is null ? CibPath : null,
        "MAINSTAY_STATE_DIR" or "MAINSTAY_RUN_DIR" or "HOME" => _folder.FullName,
        "MAINSTAY_COROSYNC_CONF" => Path.Combine(_folder.FullName, "corosync.conf"),
        "MAINSTAY_MANAGER_SOCKET" => ManagerSocket ?? Path.Combine(_folder.FullName, "manager.sock"),
        "MAINSTAY_NODE" when ManagerSocket is not null => "n1",
        _ => null,
    };

    private T Serve<T>(string operation, (string Name, string Value)[] arguments, ChangeRequest? change, Func<string?>? verdict = null, TimeProvider? clock = null)
    {
        var order = new WorkOrder(operation, arguments.ToDictionary(), "hacluster", Scopes, change);
        return Serve<T>(order, verdict, clock);
    }

    public T Serve<T>(WorkOrder order, Func<string?>? verdict = null, TimeProvider? clock = null)
    {
        Run(["api", "serve"], new Orders(ContractJson.Write(order), verdict), clock);
        var last = Output.TrimEnd().Split('\n')[^1].Split(' ', 2);
        return last[0] == "problem" ? throw new ApiException(ContractJson.Read<ApiProblem>(last[1])) : ContractJson.Read<T>(last[1]);
    }

    private sealed class Orders(string first, Func<string?>? verdict) : TextReader
    {
        private bool _isRead;

        public override string? ReadLine()
        {
            if (_isRead) return verdict?.Invoke();
            _isRead = true;
            return first;
        }
    }
}
