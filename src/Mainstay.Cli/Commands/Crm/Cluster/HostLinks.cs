using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary>Other hosts during a set-up: the login at their agents, and which of their addresses are on this host's networks.</summary>
internal sealed class HostLinks(CrmShell shell, bool isIpv6)
{
    private readonly KnownHosts _known = new(shell.Paths.AgentDir);

    /// <summary>This host's addresses; first those of the interface that has the default route.</summary>
    public IEnumerable<string> Own() => Networks().Where(one => IsWanted(one.Address)).Select(one => one.Address.ToString());

    /// <summary>The address of an interface; an address stays as it is.</summary>
    public string OfInterface(string name) => IPAddress.TryParse(name, out _) ? name
        : Networks().Where(one => one.Name == name && IsWanted(one.Address)).Select(one => one.Address.ToString()).FirstOrDefault()
        ?? throw CommandFailure.Of(
            "crm-interface-unknown",
            $"this host has no interface {name:name} with an address"
            + $"{Suggestion.For(name, Networks().Select(one => one.Name)):hint}");

    /// <summary>This host's address on the network of another's; null where it has none there.</summary>
    public string? OwnBeside(string address) =>
        Networks().Where(one => HostAddresses.Resolve(address).Any(one.Network.Contains)).Select(one => one.Address.ToString())
            .FirstOrDefault();

    /// <summary>Another host's address on the network of one of ours; its name where it has none there.</summary>
    public string Beside(string host, string own)
    {
        var theirs = JsonReading.Parse(Ask(host, HostCall.Of("mainstay_get_facts", Json.Object())), "response").TextsAt("addresses");
        return theirs.FirstOrDefault(address =>
            Networks().Any(one => one.Address.ToString() == own && HostAddresses.Resolve(address).Any(one.Network.Contains))) ?? host;
    }

    /// <summary>Logs in where no invitation or earlier login has done so: the place of crmsh's question for root's password.</summary>
    public void Introduce(IEnumerable<string> hosts)
    {
        if (hosts.Where(name => _known.Find(name) is null).ToList() is not { Count: > 0 } strangers) return;
        shell.Reporter.Info(
            Report.Info(
                "crm-logging-in",
                $"Logging in as hacluster at {string.Join(", ", strangers):hosts}; 'mainstay host invite' there "
                + $"does without a password"));
        shell.Call(["mainstay", "-u", "hacluster", "--", "host", "auth", .. strangers]);
    }

    /// <summary>A node is reached by those that join later.</summary>
    public void EnableAgent()
    {
        var agent = new LocalHost(shell.Paths).Agent;
        agent.Start();
        agent.SetEnabled(isEnabled: true);
    }

    /// <summary>Sets an arbiter up on a host of Mainstay's; one with pcsd has to have its own already.</summary>
    public void StartArbiter(string host)
    {
        const string Script = "mainstay qdevice setup model net; mainstay qdevice enable net && mainstay qdevice start net";
        try
        {
            var answer = JsonReading.Parse(Ask(host, HostCall.Of("mainstay_run", ("command", Script))), "response");
            if (answer.NumberAt("code") != 0)
            {
                throw CommandFailure.Of(
                    "crm-arbiter-start-failed", $"{host:host}: {answer.TextAt("stderr")?.Trim():output}");
            }
        }
        catch (HostException error) when (error.Layer == HostLayer.Version)
        {
            shell.Reporter.Info(
                Report.Info("crm-arbiter-runs-pcsd", $"{host:host} runs pcsd: its corosync-qnetd is taken as it is"));
        }
    }

    /// <summary>One call to a host that has been introduced.</summary>
    public string Ask(string host, HostCall call)
    {
        using var client = new AgentClient(_known.Find(host)!, new HostCertificate(shell.Paths));
        return client.Call(call, TimeSpan.FromMinutes(1));
    }

    private static IEnumerable<(string Name, IPAddress Address, IPNetwork Network)> Networks() =>
        from card in NetworkInterface.GetAllNetworkInterfaces()
        let properties = card.GetIPProperties()
        from one in properties.UnicastAddresses
        where !IPAddress.IsLoopback(one.Address) && !one.Address.IsIPv6LinkLocal
        orderby properties.GatewayAddresses.Count == 0
        select (card.Name, one.Address, IPNetwork.Parse($"{one.Address}/{one.PrefixLength}"));

    private bool IsWanted(IPAddress address) => address.AddressFamily == AddressFamily.InterNetworkV6 == isIpv6;
}
