using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Puts fence devices and fencing properties into a copy of the CIB.</summary>
internal sealed class FencingDraft(OperationContext context, XDocument original) : ResourceDraft(context, original)
{
    /// <summary>Adds or updates a device. The CIB gets only the marker of each secret.</summary>
    public void Put(EnabledFenceDevice device)
    {
        var present = CibTree.FindResource(Cib, device.Id);
        var parameters = Pairs(device.Parameters.Select(pair => (pair.Key, IsSecret(device, pair.Key) ? SecretFiles.Marker : pair.Value)));
        if (present?.Effective().Type == device.Agent)
        {
            // An empty value removes a parameter.
            var dropped = FenceTransport.Switches.Where(name => !parameters.ContainsKey(name)).Select(name => (name, ""));
            ResourceEdits.SetParameters(this, present, Pairs(dropped));
            ResourceEdits.SetParameters(this, present, parameters);
            return;
        }

        Add(new NewPrimitive(device.Id, new AgentId(AgentStandard.Stonith, "", device.Agent), parameters, Pairs(), Operations: []));
    }

    /// <summary>Whether a parameter stays outside the CIB, because of its name or because the administrator has put it there.</summary>
    public bool IsSecret(EnabledFenceDevice device, string name) =>
        name == "password"
        || SecretMask.IsSecret(name, device.Parameters[name])
        || CibTree.FindResource(Cib, device.Id)?.Effective().Parameter(name) == SecretFiles.Marker;

    /// <summary>Sets a property that has two names, such as <c>stonith-enabled</c> and <c>fencing-enabled</c>.</summary>
    public void SetProperty(string suffix, string value)
    {
        PropertyEdits.Set(this, $"fencing-{suffix}", "");
        PropertyEdits.Set(this, $"stonith-{suffix}", value);
    }
}
