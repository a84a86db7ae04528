using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>A CIB that was read, or why not.</summary>
/// <param name="Document">The document.</param>
/// <param name="Code">The exit status.</param>
/// <param name="Reason">What is wrong.</param>
public sealed record CibLoad(CibDocument? Document, int Code, Message? Reason)
{
    /// <summary>The English text of <see cref="Reason"/>.</summary>
    public string? Message => Reason?.Text;

    /// <summary>Reads a file.</summary>
    public static CibLoad OfFile(string file) => Of(file, () => CibDocument.Parse(InputFile.Read(file), file));

    /// <summary>Reads a file that the user has named, or standard input.</summary>
    public static CibLoad OfInput(OperationContext context, string file) =>
        Of(file, () => CibDocument.Parse(InputFile.Read(context, file), InputFile.Title(file)));

    /// <summary>The same for the planner, which wants few of the recorded operations as elements.</summary>
    public static CibLoad ForPlanning(OperationContext context, string file) =>
        Of(file, () => CibDocument.ParseForPlanning(InputFile.Read(context, file), InputFile.Title(file)));

    /// <summary>The configuration on this host's disk, or null if it is missing or cannot be read.</summary>
    public static CibDocument? StoredOn(HostPaths paths)
    {
        try
        {
            return StoredCib.Read(paths) is { } bytes ? CibDocument.Parse(bytes, paths.CibDir).Document : null;
        }
        catch (HostException)
        {
            return null;
        }
    }

    private static CibLoad Of(string file, Func<CibParseResult> parse)
    {
        try
        {
            return OfParse(parse());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var code = error is UnauthorizedAccessException ? (int)CibCode.Permission : NativeExit.NoInput;
            var reason = Mainstay.Reports.Message.Of(
                "cib-load-unreadable", $"Could not read {file:file}: {error.Message:reason}");
            return new CibLoad(null, code, reason);
        }
    }

    /// <summary>The failure of a command that needs the document.</summary>
    public CommandFailure ToFailure()
    {
        var reason = Reason ?? Mainstay.Reports.Message.Verbatim(NativeExit.Text(Code));
        return CommandFailure.Of("cib-not-loaded", $"{reason:reason}", exitCode: Code);
    }

    /// <summary>Takes what was parsed.</summary>
    public static CibLoad OfParse(CibParseResult parsed) => parsed.Document is null
        ? new CibLoad(null, NativeExit.Data, CibProblem.Join(parsed.Problems))
        : new CibLoad(parsed.Document, NativeExit.Ok, null);
}
