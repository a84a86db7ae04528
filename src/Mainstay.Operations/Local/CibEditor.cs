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
    private readonly List<CibRequest> _sent = [];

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

    /// <summary>
    /// The <see cref="SharedSettings.Place"/> of a value. As in Pacemaker's tools, an owner's only value of a name changes where
    /// it stands if its rule holds.
    /// </summary>
    public NvPair? Place(XElement owner, string kind, string name, string value)
    {
        var isRuleInForce = SharedSettings.Named(owner, kind, name) is [{ IsConditional: true } only]
            && SharedSettings.IsExclusive(owner, only)
            && new ValuesInEffect(_context.Now).Find(owner, kind, name, inherits: false).Contains(only);
        return isRuleInForce ? null : SharedSettings.Place(owner, kind, name, value);
    }

    /// <summary>Reads an edited value back, and warns of each setting that still overrides it.</summary>
    /// <param name="findOwner">Finds the element that has the sets.</param>
    /// <param name="wish">What the edits were to achieve.</param>
    public void ReadBack(Func<XDocument, XElement?> findOwner, ValueWish wish)
    {
        // Agents set their values often, and nobody reads their warnings.
        if (AgentCaller.IsCalling(_context) || Edited() is not { } cib || findOwner(cib.Xml) is not { } owner) return;
        foreach (var warning in new WishChecks(_context.Now).Check(owner, wish)) _context.Emit(warning);
    }

    // A second read could be refused, because an edit may take its maker's rights away.
    private CibDocument? Edited()
    {
        if (_sent.Count == 0) return Document;
        return CibOperations.ApplyAll(Document, _sent) is { IsOk: true } result ? result.Document : null;
    }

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
        if (_source.IsLive) _sent.Add(request);
    }
}
