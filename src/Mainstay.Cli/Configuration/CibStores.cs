namespace Mainstay.Cli.Configuration;

/// <summary>Chooses where the CIB comes from.</summary>
internal static class CibStores
{
    /// <summary>The file that the user named, else what the environment means.</summary>
    public static ICibStore Open(ToolContext context, string? file)
    {
        var named = string.IsNullOrEmpty(file) ? CibEnvironment.File(context) : file;
        return string.IsNullOrEmpty(named) ? context.LiveCib ?? new LiveCibStore(context) : new FileCibStore(context, named);
    }
}
