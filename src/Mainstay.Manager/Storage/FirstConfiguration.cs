using Mainstay.Cib;

namespace Mainstay.Manager.Storage;

/// <summary>What a manager that has stored nothing begins with, unless it is told.</summary>
internal static class FirstConfiguration
{
    private const string Pacemakers = "/var/lib/pacemaker/cib/cib.xml";

    /// <summary>The file to import, or null.</summary>
    public static string? Find(ManagerArguments arguments)
    {
        // Put there by 'config restore'.
        var restored = Path.Combine(arguments.StateDirectory, "cib", "restored.xml");
        if (File.Exists(restored)) return restored;

        // Automation sets options there before the first start (spec/automation.md section 1.1). What a Pacemaker has left is not taken:
        // its nodes would be fenced, and its resources may be those of long ago.
        var isPrepared = arguments.StateDirectory == ManagerArguments.DefaultStateDirectory && File.Exists(Pacemakers)
            && !File.Exists(Pacemakers + ".sig") && CibDocument.Parse(File.ReadAllBytes(Pacemakers), Pacemakers).Document is { } document
            && !document.Root.Descendants().Any(element => element.Name.LocalName is "node" or "primitive");
        return isPrepared ? Pacemakers : null;
    }
}
