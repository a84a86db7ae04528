using System.Net;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring.Tests;

public sealed class ReloadResolverTests
{
    private static readonly IPAddress s_running = IPAddress.Parse("192.0.2.1");
    private static readonly IPAddress s_changed = IPAddress.Parse("192.0.2.2");
    private static readonly NodeLink[] s_links = [new(0, "n1", s_running)];

    [Fact]
    public void A_known_name_keeps_its_address_while_the_name_server_hangs()
    {
        var answer = new TaskCompletionSource<IReadOnlyList<IPAddress>>();
        var resolver = new ReloadResolver(s_links, _ => Await(answer.Task), TimeSpan.FromMilliseconds(50));

        Assert.Equal([s_running], resolver.Resolve("n1"));
        answer.SetResult([]);
    }

    [Fact]
    public void Only_a_known_name_has_an_address_without_an_answer()
    {
        var resolver = new ReloadResolver(s_links, _ => [], TimeSpan.FromMinutes(1));

        Assert.Equal([s_running], resolver.Resolve("n1"));
        Assert.Empty(resolver.Resolve("n2"));
    }

    [Fact]
    public void A_changed_address_is_noticed()
    {
        var resolver = new ReloadResolver(s_links, _ => [s_changed], TimeSpan.FromMinutes(1));

        Assert.Equal([s_changed], resolver.Resolve("n1"));
    }

    private static T Await<T>(Task<T> task) => task.GetAwaiter().GetResult();
}
