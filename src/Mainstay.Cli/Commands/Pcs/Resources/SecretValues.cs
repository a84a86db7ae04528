using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>--show-secrets</c>: values that the CIB only refers to.</summary>
internal static class SecretValues
{
    /// <summary>Puts them into the resources that a command is about to print. A CIB in a file has no secrets.</summary>
    public static void Reveal(PcsSession session, IEnumerable<XElement> listed)
    {
        if (!session.Options.Has("show-secrets") || !session.IsLive) return;
        foreach (var resource in listed.DescendantsAndSelf().Where(CibTree.IsResource))
        {
            foreach (var pair in resource.Elements("instance_attributes").Elements("nvpair"))
            {
                if (pair.Text("value") != SecretFiles.Marker) continue;
                var secret = LocalManager.Ask(
                    session.Context, (client, token) => client.GetSecretAsync(resource.Id(), pair.Text("name") ?? "", token));
                pair.SetAttributeValue("value", secret.Value);
            }
        }
    }
}
