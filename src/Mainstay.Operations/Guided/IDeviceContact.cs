using Mainstay.Agents.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Asks a fence device that is being set up. Nothing is switched.</summary>
internal interface IDeviceContact
{
    /// <summary>Runs an action of the device's agent.</summary>
    FenceResult Run(EnabledFenceDevice device, string action);

    /// <summary>Why this host cannot trust a TLS server. It is null for a trusted one, and if no certificate has come.</summary>
    Message? DoubtCertificate(string host, int port);
}
