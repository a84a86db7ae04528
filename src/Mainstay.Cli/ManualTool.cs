namespace Mainstay.Cli;

/// <summary><c>mainstay manual man|markdown FOLDER</c>: writes the man pages or the command reference.</summary>
internal sealed class ManualTool : ITool
{
    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (args is not [("man" or "markdown") and var format, var folder and not ("" or ['-', ..])])
        {
            context.Error.WriteLine("Usage: mainstay manual man|markdown FOLDER");
            return NativeExit.Usage;
        }

        var files = format == "man" ? ManualFiles.ManPages() : ManualFiles.Reference();
        try
        {
            Directory.CreateDirectory(folder);
            foreach (var (name, text) in files) File.WriteAllText(Path.Combine(folder, name), text);
            return NativeExit.Ok;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            context.Emit(Report.Error(
                "manual-not-written", $"cannot write the manual into '{folder:folder}': {error.Message:reason}"));
            return NativeExit.CannotCreate;
        }
    }
}
