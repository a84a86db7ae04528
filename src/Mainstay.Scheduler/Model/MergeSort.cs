namespace Mainstay.Scheduler;

/// <summary>
/// A stable merge sort with a defined result even if the comparison is not a strict weak order. It splits after
/// floor(n/2) items, and takes the left item unless that compares greater (spec/cib-model.md section 13).
/// </summary>
internal static class MergeSort
{
    public static List<T> Sort<T>(IReadOnlyList<T> items, Comparison<T> compare)
    {
        var source = items.ToArray();
        SortInPlace(source, compare);
        return [.. source];
    }

    /// <summary>Sorts an array in place.</summary>
    public static void SortInPlace<T>(T[] items, Comparison<T> compare)
    {
        // Most histories have at most two entries.
        if (items.Length == 2 && compare(items[0], items[1]) > 0) (items[0], items[1]) = (items[1], items[0]);
        if (items.Length > 2) Sort(items, new T[items.Length], 0, items.Length, compare);
    }

    /// <summary>Sorts the first items of an array in place. Input that is already sorted takes a single pass.</summary>
    public static void Sort<T>(T[] items, int count, Comparison<T> compare)
    {
        int sorted = 1;
        while (sorted < count && compare(items[sorted - 1], items[sorted]) <= 0) sorted++;
        if (sorted < count) Sort(items, new T[count], 0, count, compare);
    }

    private static void Sort<T>(T[] items, T[] scratch, int from, int count, Comparison<T> compare)
    {
        if (count < 2) return;
        int half = count / 2;
        Sort(items, scratch, from, half, compare);
        Sort(items, scratch, from + half, count - half, compare);
        int left = from;
        int right = from + half;
        int end = from + count;
        for (int target = from; target < end; target++)
        {
            bool takeLeft = left < from + half && (right >= end || compare(items[left], items[right]) <= 0);
            scratch[target] = takeLeft ? items[left++] : items[right++];
        }

        Array.Copy(scratch, from, items, from, count);
    }
}
