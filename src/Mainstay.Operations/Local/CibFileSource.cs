using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>A CIB in a file; changes are written to a temporary file that then takes its place.</summary>
public sealed class CibFileSource(OperationContext context, string file) : CibSource
{
    /// <inheritdoc/>
    public override string FilePath => file;

    /// <inheritdoc/>
    public override XDocument Read()
    {
        try
        {
            return CibXml.Load(InputFile.ReadWorkingCopy(context, file), InputFile.Title(file));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "cib-file-unreadable", $"unable to load cib from '{file:file}': {e.Message:reason}");
        }
    }

    /// <inheritdoc/>
    public override void Write(XDocument original, XDocument changed)
    {
        if (file == InputFile.StandardInput)
        {
            throw CommandFailure.Of("cib-input-read-only", "a CIB on standard input cannot be changed: name a file");
        }


        // Automation compares checksums to learn whether anything has changed.
        if (XNode.DeepEquals(original, changed) && File.Exists(file)) return;
        CibXml.BumpVersion(original, changed);
        try
        {
            DurableFile.WriteUserFile(file, CibXml.Print(changed));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of("cib-file-unwritable", $"unable to write cib to '{file:file}': {e.Message:reason}");
        }
    }

    /// <inheritdoc/>
    public override CibLoad Load() => CibLoad.OfFile(file);

    /// <inheritdoc/>
    protected override CibResult Change(CibDocument document, CibRequest request, string? user)
    {
        var checkedUser = user is not null && CibAcl.IsActive(document, Now()) ? HostUser.Find(user) : null;
        var result = CibOperations.Apply(document, request, user: checkedUser);
        if (result is not { IsOk: true, IsChanged: true }) return result;
        return Save(result.Document) is { } problem
            ? new CibResult((CibCode)NativeExit.Io, document) { Reason = problem }
            : result with { Problems = IneffectiveSettings.Added(document.Root, result.Document.Root) };
    }

    /// <inheritdoc/>
    public override CibDocument? Readable(CibDocument document, string? user)
        => user is not null && CibAcl.IsActive(document, Now()) ? CibAcl.Filter(document, HostUser.Find(user)) : document;

    private CibDateTime Now()
    {
        var now = context.Now;
        return new CibDateTime(now.ToUnixTimeSeconds(), (int)now.Offset.TotalSeconds);
    }

    private Message? Save(CibDocument document)
    {
        try
        {
            DurableFile.WriteUserFile(file, document.ToXml());
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return Message.Of("cib-save-failed", $"Could not write {file:file}: {error.Message:reason}");
        }
    }
}
