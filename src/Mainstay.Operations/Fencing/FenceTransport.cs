using Mainstay.Scheduler;

namespace Mainstay.Operations.Fencing;

/// <summary>Reads from the parameters of a fence device whether its login is encrypted.</summary>
internal static class FenceTransport
{
    public const string Tls = "ssl";
    public const string UncheckedTls = "ssl_insecure";

    private const string Http = "http://";

    /// <summary>Each of these parameters switches TLS on.</summary>
    public static IReadOnlyList<string> Switches { get; } = [Tls, "ssl_secure", UncheckedTls];

    /// <summary>Whether the library of the fence agents takes a value for "yes".</summary>
    public static bool IsOn(string? value) => value?.ToLowerInvariant() is "1" or "yes" or "on" or "true";

    public static bool HasTlsSwitch(IReadOnlyDictionary<string, string> parameters) =>
        Switches.Any(name => IsOn(parameters.GetValueOrDefault(name)));

    /// <summary>The setting that a device needs so that its password does not travel in clear text; null if it needs none.</summary>
    public static string? MissingSetting(EnabledFenceDevice device)
    {
        var profile = FenceProfile.Of(device.Agent);
        if (profile.UsesHttpByDefault) return HasTlsSwitch(device.Parameters) ? null : $"{Tls}=1";
        if (profile.Url is not { } name || device.Parameters.GetValueOrDefault(name) is not { } url) return null;
        return url.StartsWith(Http, StringComparison.OrdinalIgnoreCase) ? $"{name}=https://{url[Http.Length..]}" : null;
    }
}
