using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>
/// Edits the CIB by single operations on named elements. Many agents change their own attributes at the same time.
/// If each replaced the CIB that it has read, some would be refused or lose their change.
/// </summary>
public sealed class CibEditor
{
    private readonly CibSource _source;
    private readonly OperationContext _context;

    private CibEditor(CibSource source, CibDocument document, OperationContext context)
    {
        _source = source;
        _context = context;
        Document = document;
    }

    /// <summary>The CIB as read, or as it is after the last edit of a file.</summary>
    public CibDocument Document { get; private set; }

    /// <summary>Whether the environment names a file or shadow copy instead of the running cluster.</summary>
    public static bool IsFile(OperationContext context) => !CibSource.Of(context).IsLive;

    /// <summary>Reads the CIB that the environment names.</summary>
    /// <exception cref="CommandFailure">The CIB cannot be read.</exception>
    public static CibEditor Open(OperationContext context) => Open(context, static source => source.Load());

    /// <summary>Reads only the options, the defaults, the nodes and one resource. That is quick in a cluster of any size.</summary>
    /// <exception cref="CommandFailure">The CIB cannot be read.</exception>
    public static CibEditor OpenExcerpt(OperationContext context, string? resource = null) =>
        Open(context, source => source.LoadExcerpt(resource));

    private static CibEditor Open(OperationContext context, Func<CibSource, CibLoad> load)
    {
        var source = CibSource.Of(context);
        var loaded = load(source);
        var document = loaded.Document ?? throw loaded.ToFailure();
        if (source.Readable(document, context.Environment("CIB_user")) is null)
        {
            throw CommandFailure.Of(
                "native-permission-denied",
                "Error performing operation: Insufficient privileges",
                exitCode: (int)CibCode.Permission);
        }

        return new CibEditor(source, document, context);
    }

    /// <summary>Merges an element into a section, and creates what does not exist.</summary>
    public void Merge(string section, XElement element) =>
        Apply(new CibRequest(CibOperationKind.Modify) { Scope = section, Input = element, AllowCreate = true });

    /// <summary>Deletes the element of a section that has this name and id.</summary>
    public void Delete(string section, string name, string id)
    {
        var element = new XElement(name, new XAttribute("id", id));
        Apply(new CibRequest(CibOperationKind.Delete) { Scope = section, Input = element });
    }

    /// <summary>Replaces the element of a section that has the same id.</summary>
    public void Replace(string section, XElement element) =>
        Apply(new CibRequest(CibOperationKind.Replace) { Scope = section, Input = element });

    private void Apply(CibRequest request)
    {
        var result = _source.Apply(Document, request, _context.Environment("CIB_user"));
        if (!result.IsOk)
        {
            var reason = result.Reason ?? Message.Verbatim(NativeExit.Text((int)result.Code));
            throw CommandFailure.Of(
                "native-operation-failed", $"Error performing operation: {reason:reason}", exitCode: (int)result.Code);
        }

        foreach (var problem in result.Problems) _context.Emit(CibReports.Warning(problem));
        Document = result.Document;
    }
}
