namespace Mainstay.Web.Parts;

/// <summary>Places resources in columns by what has to start before them; what belongs together shares a band of rows.</summary>
internal sealed class GraphLayout
{
    public const int BoxWidth = 170;
    public const int BoxHeight = 48;
    private const int BoxesMax = 150;
    private const int ColumnWidth = BoxWidth + 60;
    private const int RowHeight = BoxHeight + 16;

    /// <param name="resources">Those to be shown; a group is shown as its members.</param>
    /// <param name="objects">Groups, orders and colocations.</param>
    public GraphLayout(IReadOnlyList<ResourceView> resources, IReadOnlyList<ConfiguredObject> objects)
    {
        var members = objects.Where(one => one.Kind is "group" or "clone" or "ms" && one.Resources.Count > 0)
            .ToDictionary(one => one.Id, one => one.Resources, StringComparer.Ordinal);
        string End(string id, bool isLast) => members.TryGetValue(id, out var inner) ? End(inner[isLast ? ^1 : 0], isLast) : id;
        var all = resources.Where(one => !members.ContainsKey(one.Id)).ToList();
        var shown = all.Take(BoxesMax).ToDictionary(one => one.Id, StringComparer.Ordinal);
        var edges = objects.Where(one => one.Kind is "group" or "order" or "colocation").SelectMany(one => one.Resources
            .Zip(one.Resources.Skip(1), (from, to) =>
            (From: End(from, one.Kind != "colocation"), To: End(to, false), IsOrder: one.Kind != "colocation")))
            .Where(edge => shown.ContainsKey(edge.From) && shown.ContainsKey(edge.To)).ToList();

        // As many rounds as the longest chain; the limit ends those of a loop.
        var column = shown.Keys.ToDictionary(id => id, _ => 0, StringComparer.Ordinal);
        var band = shown.Keys.Index().ToDictionary(one => one.Item, one => one.Index, StringComparer.Ordinal);
        for (var round = 0; round < shown.Count; round++)
        {
            foreach (var (from, to, isOrder) in edges)
            {
                band[from] = band[to] = Math.Min(band[from], band[to]);
                if (isOrder) column[to] = Math.Min(shown.Count, Math.Max(column[to], column[from] + 1));
            }
        }

        var (places, top) = (new Dictionary<string, (int X, int Y)>(StringComparer.Ordinal), 0);
        foreach (var columns in shown.Keys.GroupBy(id => band[id], (_, ids) => ids.ToLookup(id => column[id])))
        {
            foreach (var (row, id) in columns.SelectMany(ids => ids.Index()))
            {
                places[id] = (column[id] * ColumnWidth, (top + row) * RowHeight);
            }

            top += columns.Max(ids => ids.Count());
        }

        (LeftOut, Width, Height) = (all.Count - shown.Count, (column.Values.DefaultIfEmpty().Max() + 1) * ColumnWidth, top * RowHeight);
        Boxes = [.. places.Select(place => (shown[place.Key], place.Value.X, place.Value.Y))];
        Edges = [.. edges.Select(edge => (Curve(places[edge.From], places[edge.To], edge.IsOrder), edge.IsOrder))];
    }

    public int LeftOut { get; }

    public int Width { get; }

    public int Height { get; }

    public IReadOnlyList<(ResourceView Resource, int X, int Y)> Boxes { get; }

    public IReadOnlyList<(string Path, bool IsOrder)> Edges { get; }

    private static string Curve((int X, int Y) from, (int X, int Y) to, bool isOrder)
    {
        const int Bend = 30;
        var (left, right) = from.X <= to.X ? (from, to) : (to, from);
        var (x, y, isBeside) = (left.X + BoxWidth, isOrder ? BoxHeight / 2 : BoxHeight * 3 / 4, left.X != right.X);
        var end = isBeside ? right.X : x;
        return $"M{x} {left.Y + y}C{x + Bend} {left.Y + y} {end + (isBeside ? -Bend : Bend)} {right.Y + y} {end} {right.Y + y}";
    }
}
