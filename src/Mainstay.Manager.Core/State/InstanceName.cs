namespace Mainstay.Manager.Core;

/// <summary>Names of clone instances: <c>RSC:N</c>.</summary>
internal static class InstanceName
{
    /// <summary>
    /// The name without an instance number. Globally unique instances have history and fail counts under their number.
    /// </summary>
    public static string Base(string resource)
    {
        var colon = resource.LastIndexOf(':');
        return colon > 0 && colon < resource.Length - 1 && resource.AsSpan(colon + 1).IndexOfAnyExceptInRange('0', '9') < 0
            ? resource[..colon]
            : resource;
    }
}
