namespace Mainstay.Agents;

/// <summary>Where secrets are kept. <c>Mainstay.Hosts</c> compiles this file too, to save them in a backup.</summary>
internal static class SecretsFolder
{
    /// <summary>The folder of the package, which is also that of Pacemaker.</summary>
    public const string Usual = "/var/lib/pacemaker/lrm/secrets";

    /// <summary>The folder that belongs to a state directory.</summary>
    public static string Of(string stateDirectory) =>
        stateDirectory == "/var/lib/mainstay" ? Usual : Path.Combine(stateDirectory, "secrets");
}
