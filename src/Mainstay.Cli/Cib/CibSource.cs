using Mainstay.Cib;
using Mainstay.Cli.Configuration;
using Mainstay.Client;

namespace Mainstay.Cli.CibTools;

/// <summary>
/// Where a tool reads and changes the CIB: a file (<c>CIB_file</c>), a shadow copy (<c>CIB_shadow</c>), or the running manager.
/// </summary>
internal abstract class CibSource
{
    /// <summary>The source that the environment asks for.</summary>
    /// <param name="context">The tool's context.</param>
    /// <param name="ignoreShadow">Whether a shadow copy is left aside.</param>
    /// <param name="user">The user to act as on the running cluster; absent = the one in <c>CIB_user</c>, else the caller.</param>
    public static CibSource Of(ToolContext context, bool ignoreShadow = false, string? user = null)
    {
        if (CibEnvironment.File(context, ignoreShadow) is { } file) return new CibFileSource(file, context.Clock);
        return new CibLiveSource(
            ManagerClient.ResolveSocketPath(null, context.Environment(ManagerClient.SocketVariable)),
            user ?? context.Environment("CIB_user"),
            context.Cancellation);
    }

    /// <summary>Reads the CIB, or reports why not.</summary>
    public static bool TryLoad(
        ToolContext context, string tool, NativeOutput output, out CibDocument document, out int code, string? user = null)
    {
        var loaded = Of(context, user: user).Load();
        document = loaded.Document ?? CibDocument.CreateEmpty();
        code = loaded.Code;
        if (loaded.Document is null)
        {
            code = output.Fail(loaded.Code, $"{tool}: {loaded.Message}");
        }

        return loaded.Document is not null;
    }

    /// <summary>Reads the CIB.</summary>
    public abstract CibLoad Load();

    /// <summary>What a user may read of it; the manager has filtered its answer already.</summary>
    /// <param name="document">The CIB as read.</param>
    /// <param name="user">The user to act as; absent = the caller.</param>
    /// <returns>The readable part, or <see langword="null"/> if there is none.</returns>
    public virtual CibDocument? Readable(CibDocument document, string? user) => document;

    /// <summary>Changes the CIB.</summary>
    /// <param name="document">The CIB as read.</param>
    /// <param name="request">The change.</param>
    /// <param name="user">The user to act as; absent = the caller.</param>
    public CibResult Apply(CibDocument document, CibRequest request, string? user) => CibXml.FindUnprintable(request.Input) is { } problem
        ? new CibResult(CibCode.BadXml, document) { Message = problem }
        : Change(document, request, user);

    /// <inheritdoc cref="Apply"/>
    protected abstract CibResult Change(CibDocument document, CibRequest request, string? user);
}

/// <summary>A CIB that was read, or why not.</summary>
/// <param name="Document">The document.</param>
/// <param name="Code">The exit status.</param>
/// <param name="Message">What is wrong.</param>
internal sealed record CibLoad(CibDocument? Document, int Code, string? Message)
{
    /// <summary>Reads a file.</summary>
    public static CibLoad OfFile(string file) => Of(file, () => CibDocument.Parse(File.ReadAllBytes(file), file));

    /// <summary>Reads a file that the user has named, or standard input.</summary>
    public static CibLoad OfInput(ToolContext context, string file) =>
        Of(file, () => CibDocument.Parse(InputFile.Read(context, file), InputFile.Title(file)));

    /// <summary>The same for the planner, which wants few of the recorded operations as elements.</summary>
    public static CibLoad ForPlanning(ToolContext context, string file) =>
        Of(file, () => CibDocument.ParseForPlanning(InputFile.Read(context, file), InputFile.Title(file)));

    private static CibLoad Of(string file, Func<CibParseResult> parse)
    {
        try
        {
            return OfParse(parse());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return new CibLoad(null, error is UnauthorizedAccessException ? 4 : NativeExit.NoInput,
                $"Could not read {file}: {error.Message}");
        }
    }

    /// <summary>Takes what was parsed.</summary>
    public static CibLoad OfParse(CibParseResult parsed) => parsed.Document is null
        ? new CibLoad(null, NativeExit.Data, string.Join("; ", parsed.Problems))
        : new CibLoad(parsed.Document, NativeExit.Ok, null);
}

/// <summary>A CIB in a file; changes are written to a temporary file that then takes its place.</summary>
internal sealed class CibFileSource(string file, TimeProvider clock) : CibSource
{
    /// <inheritdoc/>
    public override CibLoad Load() => CibLoad.OfFile(file);

    /// <inheritdoc/>
    protected override CibResult Change(CibDocument document, CibRequest request, string? user)
    {
        var checkedUser = user is not null && CibAcl.IsActive(document, Now()) ? HostUser.Find(user) : null;
        var result = CibOperations.Apply(document, request, user: checkedUser);
        if (result is not { IsOk: true, IsChanged: true }) return result;
        return Save(result.Document) is { } problem
            ? new CibResult((CibCode)NativeExit.Io, document) { Message = problem }
            : result with { Problems = IneffectiveSettings.Added(document.Root, result.Document.Root) };
    }

    /// <inheritdoc/>
    public override CibDocument? Readable(CibDocument document, string? user)
        => user is not null && CibAcl.IsActive(document, Now()) ? CibAcl.Filter(document, HostUser.Find(user)) : document;

    private CibDateTime Now()
    {
        var now = clock.GetLocalNow();
        return new CibDateTime(now.ToUnixTimeSeconds(), (int)now.Offset.TotalSeconds);
    }

    private string? Save(CibDocument document)
    {
        try
        {
            WholeFile.Write(file, document.ToXml());
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return $"Could not write {file}: {error.Message}";
        }
    }
}

/// <summary>The CIB of the running manager.</summary>
internal sealed class CibLiveSource(string socket, string? user, CancellationToken cancellation) : CibSource
{
    private readonly ManagerClient _client = new(socket, user);

    /// <inheritdoc/>
    public override CibLoad Load()
    {
        try
        {
            var text = _client.GetCibAsync(cancellationToken: cancellation).GetAwaiter().GetResult();
            return CibLoad.OfParse(CibDocument.Parse(text, "the manager's CIB"));
        }
        catch (ManagerException error)
        {
            var what = ExitCode(error) == NativeExit.Disconnected ? "Could not connect to the CIB" : "CIB API call failed";
            return new CibLoad(null, ExitCode(error), $"{what}: {error.Message}");
        }
    }

    /// <inheritdoc/>
    protected override CibResult Change(CibDocument document, CibRequest request, string? user)
    {
        try
        {
            var result = _client.ApplyAsync(
                new CibOperationRequest
                {
                    Operation = Enum.Parse<CibOperation>(request.Kind.ToString()),
                    Scope = request.Scope,
                    XPath = request.XPath,
                    Xml = request.Input is null ? null : CibWriter.Print(request.Input, CibPrintStyle.Compact),
                    User = user,
                    AllowCreate = request.AllowCreate,
                    All = request.DeleteAll,
                },
                cancellation).GetAwaiter().GetResult();
            return new CibResult(CibCode.Ok, document)
            {
                IsChanged = true,
                Problems = [.. (result.Warnings ?? []).Select(w => new CibProblem(CibSeverity.Warning, w.Message, w.Element, w.Id))],
            };
        }
        catch (ManagerException error)
        {
            return new CibResult((CibCode)ExitCode(error), document) { Message = error.Message };
        }
    }

    private static int ExitCode(ManagerException error) => error.Error.Code;
}
