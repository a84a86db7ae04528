namespace Mainstay.Cli.Cluster;

/// <summary>What the environment says of shadow copies.</summary>
internal static class ShadowCopies
{
    /// <summary>The name of the one that is in use, or <see langword="null"/>.</summary>
    public static string? Active(ToolContext context) => context.Environment("CIB_shadow") is { Length: > 0 } name ? name : null;

    /// <summary>Where they are kept.</summary>
    public static string Folder(ToolContext context) =>
        context.Environment("CIB_shadow_dir") is { Length: > 0 } folder ? folder : "/var/lib/pacemaker/cib";
}
