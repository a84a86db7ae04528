namespace Mainstay.Manager.Core;

/// <summary>
/// An <see cref="OrdinalMap{T}"/> for a few entries. It needs half the memory, which matters with one map for each
/// resource on each node.
/// </summary>
internal sealed class SmallMap<T> : SortedList<string, T>
{
    public SmallMap()
        : this(capacity: 1)
    {
    }

    public SmallMap(int capacity)
        : base(capacity, StringComparer.Ordinal)
    {
    }
}
