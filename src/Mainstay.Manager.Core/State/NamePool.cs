using System.Diagnostics.CodeAnalysis;

namespace Mainstay.Manager.Core;

/// <summary>
/// Lets equal texts share one string. Every node records the same names and digests for a resource, and each result arrives
/// with copies of its own. The pool changes no value, so it is not part of the replicated state.
/// </summary>
internal sealed class NamePool
{
    // Without a limit, the names of deleted resources would stay for ever.
    private const int CountMax = 1 << 16;

    private readonly HashSet<string> _texts = new(StringComparer.Ordinal);

    public ResultCommand Share(ResultCommand result, OperationRecord record) => result with
    {
        ResourceId = Share(result.ResourceId),
        Class = Share(result.Class),
        Provider = Share(result.Provider),
        Type = Share(result.Type),
        Record = record with
        {
            Key = Share(record.Key),
            Operation = Share(record.Operation),
            Node = Share(record.Node),
            Digest = Share(record.Digest),
        },
    };

    [return: NotNullIfNotNull(nameof(text))]
    private string? Share(string? text)
    {
        if (text is null) return null;
        if (_texts.TryGetValue(text, out var known)) return known;
        if (_texts.Count == CountMax) _texts.Clear();
        _texts.Add(text);
        return text;
    }
}
