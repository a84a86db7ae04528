using Mainstay.Cib;

namespace Mainstay.Manager.Storage;

/// <summary>
/// Finds the initial configuration for a manager that has none stored and was given no file to import.
/// </summary>
internal static class FirstConfiguration
{
    private const string PacemakerCibPath = PacemakerCibCopy.UsualPath;

    /// <summary>The file to import, or null.</summary>
    public static string? Find(ManagerArguments arguments)
    {
        // Put there by 'config restore'.
        var restored = Path.Combine(arguments.StateDirectory, "cib", "restored.xml");
        if (File.Exists(restored)) return restored;

        // Automation sets options in this file before the first start (spec/automation.md section 1.1). A CIB left by
        // Pacemaker is not imported, because its nodes would be fenced and its resources may be outdated.
        var isPrepared = arguments.StateDirectory == ManagerArguments.DefaultStateDirectory && File.Exists(PacemakerCibPath)
            && !File.Exists(PacemakerCibPath + ".sig")
            && CibDocument.Parse(File.ReadAllBytes(PacemakerCibPath), PacemakerCibPath).Document is { } document
            && !document.Root.Descendants().Any(element => element.Name.LocalName is "node" or "primitive");
        return isPrepared ? PacemakerCibPath : null;
    }
}
