using System.Xml.Linq;
using Mainstay.Cib.Secrets;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>
/// People edit the output of <c>show</c> and load it again. Its masks must not become the passwords of their services and fence devices.
/// </summary>
internal static class ObscuredValues
{
    /// <summary>Gives each obscured pair of a definition the value that it has in the draft.</summary>
    /// <exception cref="CommandFailure">The object has different values under that name.</exception>
    public static void Restore(CrmShell shell, TextPlace place, XElement definition)
    {
        foreach (var member in definition.Elements().Where(CibTree.IsResource)) Restore(shell, place, member);
        foreach (var pair in OwnPairs(definition).Where(pair => pair.Text("value") == SecretMask.Mask))
        {
            var name = pair.Text("name");
            var stored = OwnPairs(shell.Draft.Counterpart(definition))
                .Where(old => old.Text("name") == name && old.Parent!.Name == pair.Parent!.Name)
                .Select(old => old.Text("value"))
                .Distinct(StringComparer.Ordinal)
                .ToList();
            switch (stored)
            {
                case [var value]:
                    pair.SetAttributeValue("value", value);
                    break;
                case []:
                    shell.Reporter.Remark(place.Locate(Report.Warning(
                        "mask-without-secret",
                        $"'{name:option}' has {SecretMask.Mask:mask}, and there is no value to keep: give the real value")));
                    break;
                default:
                    throw place.Locate(CommandFailure.Of(
                        "mask-ambiguous",
                        $"'{name:option}' has {SecretMask.Mask:mask}, which stands for several values: write the file with 'save'"));
            }
        }
    }

    private static IEnumerable<XElement> OwnPairs(XElement? owner) =>
        (owner?.Elements() ?? []).Where(part => !CibTree.IsResource(part)).DescendantsAndSelf("nvpair");
}
