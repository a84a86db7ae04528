using System.Text;
using System.Xml.Linq;

namespace Mainstay.Operations.Cluster;

/// <summary>Gives a node its new name in all places of a CIB that have the old one.</summary>
/// <param name="oldName">The name that the CIB has.</param>
/// <param name="newName">The name that replaces it.</param>
public sealed class CibNodeRenaming(string oldName, string newName)
{
    /// <summary>Whether the lists and maps of fence devices stay as they are, because the new name is another machine.</summary>
    public bool KeepsFenceTargets { get; init; }

    /// <summary>Refuses a renaming that would change nothing.</summary>
    public void Check()
    {
        if (oldName != newName) return;
        throw CommandFailure.Of("node-has-name-already", $"the node has the name '{newName:node}' already");
    }

    /// <summary>Changes a draft of the CIB, and reports each change.</summary>
    /// <param name="cib">The draft.</param>
    /// <param name="ring">The corosync.conf of the running cluster, or null for a CIB in a file.</param>
    /// <param name="receiver">Takes the reports.</param>
    /// <returns>Whether anything has changed.</returns>
    public bool Apply(XDocument cib, CorosyncConf? ring, IReportReceiver receiver)
    {
        var hasChanged = false;
        foreach (var element in CibTree.Configuration(cib).Descendants())
        {
            WarnOfPattern(element, receiver);
            hasChanged |= RenameReference(element, receiver);
        }

        // The entry follows only if the ring has the new name already. A node that joins would update it by itself.
        var id = ring?.Nodes.FirstOrDefault(node => node.NodeName == newName)?["nodeid"];
        foreach (var entry in CibTree.Nodes(cib).Where(node => node.Id() == id && node.Text("uname") == oldName))
        {
            entry.SetAttributeValue("uname", newName);
            hasChanged = true;
        }

        if (!hasChanged && !KeepsFenceTargets)
        {
            receiver.Emit(Report.Info("rename-needs-no-change", "No CIB configuration changes needed for node rename"));
        }

        return hasChanged;
    }

    private static XAttribute? FindNodeReference(XElement element) => element.Name.LocalName switch
    {
        "rsc_location" => element.Attribute("node"),
        "fencing-level" => element.Attribute("target"),
        "expression" when element.Text("attribute") == "#uname" => element.Attribute("value"),
        "nvpair" when NamesOf(element).Any(name => name is "pcmk_host_list" or "pcmk_host_map" or "pcmk_delay_base") =>
            element.Attribute("value"),
        _ => null,
    };

    // A reference can use a value under another name.
    private static IEnumerable<string?> NamesOf(XElement pair) =>
        SharedSettings.ReferencesTo(pair).Prepend(pair).Select(entry => entry.Text("name"));

    private void WarnOfPattern(XElement element, IReportReceiver receiver)
    {
        var hasNameInXPath = element.Text("xpath")?.Contains(oldName, StringComparison.Ordinal) == true;
        if (element.Text("target-pattern") is null && !hasNameInXPath) return;
        receiver.Emit(Report.Warning(
            "rename-skips-pattern",
            $"{element.Name:kind} '{element.Id():id}' has a pattern, which was not changed: check whether "
            + $"it must match '{newName:node}'"));
    }

    private bool RenameReference(XElement element, IReportReceiver receiver)
    {
        if (FindNodeReference(element) is not { } reference) return false;
        if (KeepsFenceTargets && element.Name == "nvpair" && !NamesOf(element).Any(name => name == "pcmk_delay_base")) return false;
        var value = Renamed(element, reference.Value);
        if (value == reference.Value) return false;

        reference.Value = value;
        receiver.Emit(Report.Info(
            "rename-updated",
            $"{element.Name:kind} '{element.Id():id}': {reference.Name:attribute} updated from '{oldName:old}' to "
            + $"'{newName:node}'"));
        return true;
    }

    private string Renamed(XElement element, string value)
    {
        if (element.Name != "nvpair") return value == oldName ? newName : value;

        char[] separators = NamesOf(element).Contains("pcmk_host_list", StringComparer.Ordinal) ? [' ', ';', ','] : [' ', ';'];
        var text = new StringBuilder();
        var position = 0;
        foreach (var entry in value.Split(separators))
        {
            // In a map, the text after the colon is the device's name for the node, which stays.
            var node = entry.Split(':', '=')[0];
            text.Append(node == oldName ? newName + entry[oldName.Length..] : entry);

            // The separator after the entry is kept as it was typed.
            position += entry.Length + 1;
            if (position <= value.Length) text.Append(value[position - 1]);
        }

        return text.ToString();
    }
}
