namespace Mainstay.Cli.Tools;

/// <summary>The version of Mainstay, for <c>--version</c>.</summary>
internal static class ProductVersion
{
    /// <summary>Such as <c>0.3.0</c>.</summary>
    public static string Text { get; } = typeof(ProductVersion).Assembly.GetName().Version?.ToString(3) ?? "0.0.0";
}
