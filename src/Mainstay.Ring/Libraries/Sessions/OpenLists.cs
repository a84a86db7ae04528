using System.Diagnostics.CodeAnalysis;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>The lists that a client reads entry by entry. Each is a copy, so later changes do not disturb it.</summary>
internal sealed class OpenLists<T>
{
    private const int CountMax = 64;

    private readonly Dictionary<ulong, Queue<T>> _lists = [];
    private ulong _lastHandle;

    public int Count => _lists.Count;

    /// <summary>Returns the handle of a new list, or 0 if too many are open.</summary>
    public ulong Open(IEnumerable<T> entries)
    {
        if (_lists.Count == CountMax) return 0;
        _lists.Add(++_lastHandle, new Queue<T>(entries));
        return _lastHandle;
    }

    public bool TryFind(ulong handle, [NotNullWhen(true)] out Queue<T>? entries) =>
        _lists.TryGetValue(handle, out entries);

    public bool Close(ulong handle) => _lists.Remove(handle);
}
