namespace Mainstay.Cli.Configuration;

/// <summary>Which CIB the environment means, for every tool alike (spec/cli-crm.md section 2).</summary>
internal static class CibEnvironment
{
    /// <summary>The name of the shadow copy that is in use, or <see langword="null"/>.</summary>
    public static string? Shadow(ToolContext context) => Variable(context, "CIB_shadow");

    /// <summary>Where shadow copies are kept.</summary>
    public static string ShadowFolder(ToolContext context) => Variable(context, "CIB_shadow_dir") ?? "/var/lib/pacemaker/cib";

    /// <summary>The file of the shadow copy, else of <c>CIB_file</c>; <see langword="null"/>: the running cluster.</summary>
    public static string? File(ToolContext context, bool ignoreShadow = false) => !ignoreShadow && Shadow(context) is { } shadow
        ? Path.Combine(ShadowFolder(context), $"shadow.{shadow}") : Variable(context, "CIB_file");

    private static string? Variable(ToolContext context, string name) => context.Environment(name) is { Length: > 0 } value ? value : null;
}
