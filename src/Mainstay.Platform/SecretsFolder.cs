namespace Mainstay.Platform;

/// <summary>Where secrets are kept. The executor reads them there, and a backup saves them.</summary>
public static class SecretsFolder
{
    /// <summary>The folder of the package, which is also that of Pacemaker.</summary>
    public const string Usual = "/var/lib/pacemaker/lrm/secrets";

    /// <summary>The folder that belongs to a state directory.</summary>
    public static string Of(string stateDirectory) =>
        stateDirectory == "/var/lib/mainstay" ? Usual : Path.Combine(stateDirectory, "secrets");
}
