using System.Text;

namespace Mainstay.Web.Summaries;

/// <summary>The place of a service in the graph. Its members are listed inside.</summary>
public sealed record GraphBox(ResourceView Service, IReadOnlyList<ResourceView> Members, int X, int Y, int Height);

/// <summary>The line of a link. It is drawn from left to right, so in a loop its arrow can be at its beginning.</summary>
public sealed record GraphLine(ServiceLink Link, string Path, bool IsReversed);

/// <summary>
/// Places services in columns, so that every link leads to a later column. A link has a lane of its own in each column
/// that it passes, so no line runs behind a box. Services without a link to each other are packed side by side.
/// </summary>
public sealed class GraphLayout
{
    public const int BoxWidth = 176;
    public const int HeadHeight = 46;
    public const int MemberHeight = 19;
    private const int ServicesMax = 150;
    private const int LinksMax = 600;
    private const int ColumnGap = 64;
    private const int Gap = 18;
    private const int LaneHeight = 6;
    private const int ShelfWidth = 1100;

    public GraphLayout(IReadOnlyList<ResourceView> services, IReadOnlyList<ServiceLink> links, ResourceTree tree)
    {
        var slots = services.Take(ServicesMax).Select(service => SlotOf(service, tree)).ToList();
        var byId = slots.ToDictionary(slot => slot.Service!.Id, StringComparer.Ordinal);
        var shownLinks = links.Where(link => byId.ContainsKey(link.From) && byId.ContainsKey(link.To)).ToList();
        var routes = shownLinks.Take(LinksMax).Select(link => Connect(link, byId[link.From], byId[link.To])).ToList();
        foreach (var slot in slots) PushFollowers(slot);
        var islands = Islands(slots);
        foreach (var route in routes) AddLanes(route);
        Pack(islands);
        LeftOut = services.Count - slots.Count + shownLinks.Count - routes.Count;
        Boxes = slots.ConvertAll(slot => new GraphBox(slot.Service!, slot.Members, slot.X, slot.Y, slot.Height));
        Lines = routes.ConvertAll(route => new GraphLine(route.Link, PathOf(route), route.IsReversed));
    }

    /// <summary>How many services and links are beyond the limits.</summary>
    public int LeftOut { get; }

    public int Width { get; private set; }

    public int Height { get; private set; }

    public IReadOnlyList<GraphBox> Boxes { get; }

    public IReadOnlyList<GraphLine> Lines { get; }

    private static Slot SlotOf(ResourceView service, ResourceTree tree)
    {
        List<ResourceView> members = service.Agent is null ? [.. tree.PrimitivesOf(service)] : [];
        var listHeight = members.Count == 0 ? 0 : (members.Count * MemberHeight) + 8;
        return new Slot { Service = service, Members = members, Height = HeadHeight + listHeight };
    }

    private static Route Connect(ServiceLink link, Slot from, Slot to)
    {
        var closesLoop = Reach(to, slot => slot.Followers).Contains(from);
        var (left, right) = closesLoop ? (to, from) : (from, to);
        left.Followers.Add(right);
        right.Leaders.Add(left);
        return new Route(link, closesLoop, [left, right]);
    }

    private static List<Slot> Reach(Slot start, Func<Slot, IEnumerable<Slot>> neighbours)
    {
        List<Slot> found = [start];
        HashSet<Slot> seen = [start];
        for (var index = 0; index < found.Count; index++) found.AddRange(neighbours(found[index]).Where(seen.Add));
        return found;
    }

    private static void PushFollowers(Slot slot)
    {
        foreach (var follower in slot.Followers.Where(follower => follower.Column <= slot.Column))
        {
            follower.Column = slot.Column + 1;
            PushFollowers(follower);
        }
    }

    private static List<List<Slot>> Islands(List<Slot> slots)
    {
        var islands = new List<List<Slot>>();
        foreach (var slot in slots.Where(slot => slot.Island is null))
        {
            var members = Reach(slot, member => member.Followers.Concat(member.Leaders));
            List<Slot> island = [.. slots.Intersect(members)];
            island.ForEach(member => member.Island = island);
            islands.Add(island);
        }

        return islands;
    }

    private static void AddLanes(Route route)
    {
        var last = route.Slots[^1];
        last.Leaders.Remove(route.Slots[0]);
        while (route.Slots[^2] is var previous && previous.Column + 1 < last.Column)
        {
            var lane = new Slot { Column = previous.Column + 1, Height = LaneHeight };
            lane.Leaders.Add(previous);
            last.Island!.Add(lane);
            route.Slots.Insert(route.Slots.Count - 1, lane);
        }

        last.Leaders.Add(route.Slots[^2]);
    }

    // Each slot lies as near to the height of its leaders as the slots above it allow, which keeps the lines short.
    private static void Arrange(List<Slot> island)
    {
        static int Wanted(Slot slot) => slot.Leaders.Count == 0 ? 0 : (int)slot.Leaders.Average(leader => leader.Port) - slot.PortOffset;
        foreach (var column in island.GroupBy(slot => slot.Column).OrderBy(column => column.Key))
        {
            var free = 0;
            foreach (var slot in column.OrderBy(Wanted))
            {
                slot.X = column.Key * (BoxWidth + ColumnGap);
                slot.Y = Math.Max(free, Wanted(slot));
                free = slot.Y + slot.Height + Gap;
            }
        }
    }

    // The three relations meet a box at different heights, so that an order does not hide a colocation.
    private static string PathOf(Route route)
    {
        var shift = route.Link.Relation switch { ServiceRelation.Order => -6, ServiceRelation.Together => 6, _ => 14 };
        int Level(Slot slot) => slot.Service is null ? slot.Port : slot.Port + shift;
        var path = new StringBuilder($"M{route.Slots[0].X + BoxWidth} {Level(route.Slots[0])}");
        foreach (var (left, right) in route.Slots.Zip(route.Slots.Skip(1)))
        {
            var middle = right.X - (ColumnGap / 2);
            path.Append($"C{middle} {Level(left)} {middle} {Level(right)} {right.X} {Level(right)}");
            if (right.Service is null) path.Append($"H{right.X + BoxWidth}");
        }

        return path.ToString();
    }

    private void Pack(List<List<Slot>> islands)
    {
        islands.ForEach(Arrange);
        var left = 0;
        var top = 0;
        foreach (var island in islands.OrderByDescending(island => (island.Count > 1, island.Max(slot => slot.Y + slot.Height))))
        {
            var width = island.Max(slot => slot.X) + BoxWidth;
            if (left > 0 && left + width > ShelfWidth)
            {
                left = 0;
                top = Height + (2 * Gap);
            }

            foreach (var slot in island)
            {
                slot.X += left;
                slot.Y += top;
                Height = Math.Max(Height, slot.Y + slot.Height);
            }

            Width = Math.Max(Width, left + width);
            left += width + (2 * Gap);
        }
    }

    private sealed record Route(ServiceLink Link, bool IsReversed, List<Slot> Slots);

    /// <summary>A box, or without a service the lane of a line.</summary>
    private sealed class Slot
    {
        public ResourceView? Service { get; init; }

        public IReadOnlyList<ResourceView> Members { get; init; } = [];

        public int Height { get; init; }

        public List<Slot> Leaders { get; } = [];

        public List<Slot> Followers { get; } = [];

        public List<Slot>? Island { get; set; }

        public int Column { get; set; }

        public int X { get; set; }

        public int Y { get; set; }

        public int PortOffset => Math.Min(Height, HeadHeight) / 2;

        /// <summary>The height at which lines meet it.</summary>
        public int Port => Y + PortOffset;
    }
}
