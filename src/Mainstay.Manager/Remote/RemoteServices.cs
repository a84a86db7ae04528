using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Manager.Core;
using Mainstay.RemoteProtocol;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Remote;

/// <summary>What all connections to remote nodes share.</summary>
/// <param name="Loop">The owner of the core.</param>
/// <param name="Identity">This member.</param>
/// <param name="Settings">The key and the default port.</param>
/// <param name="Catalog">This member's agents. Of a remote host's meta-data, only the name of the reload is used.</param>
/// <param name="Fencer">This member's fence devices, which the tools of a remote host can list.</param>
/// <param name="Logger">The log.</param>
internal sealed record RemoteServices(
    ManagerLoop Loop, ManagerIdentity Identity, RemoteSettings Settings, AgentCatalog Catalog, LocalFencer Fencer, ILogger Logger);
