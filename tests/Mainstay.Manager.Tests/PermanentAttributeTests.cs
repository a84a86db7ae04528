using System.Xml.Linq;
using Mainstay.Client;

namespace Mainstay.Manager.Tests;

public sealed class PermanentAttributeTests
{
    [Fact]
    public async Task Names_that_lead_to_the_same_id_stay_apart()
    {
        using var folder = new TemporaryFolder();
        await using var host = new ManagerDaemonTests.Host(folder);
        await host.ConfigureAsync();

        Assert.Equal("a:b=1", await SetAsync(host.Client, "a:b", "1"));
        Assert.Equal("a:b=1", await SetAsync(host.Client, "a.b", value: null));
        Assert.Equal("a.b=2 a:b=1", await SetAsync(host.Client, "a.b", "2"));
        Assert.Equal("a.b=2", await SetAsync(host.Client, "a:b", value: null));
    }

    [Fact]
    public async Task A_name_in_several_sets_changes_where_it_is_in_effect()
    {
        using var folder = new TemporaryFolder();
        await using var host = new ManagerDaemonTests.Host(folder);
        await host.ConfigureAsync();
        await SetAsync(host.Client, "site", "first");
        var id = XElement.Parse(await host.Client.GetCibAsync()).Descendants("node").First().Attribute("id")!.Value;
        await host.Client.ApplyAsync(new CibOperationRequest
        {
            Operation = CibOperation.Modify,
            Scope = "nodes",
            AllowCreate = true,
            Xml = $"<node id='{id}'><instance_attributes id='more'>"
                + "<nvpair id='site' name='site' value='last'/></instance_attributes></node>",
        });

        Assert.Equal("site=first site=new", await SetAsync(host.Client, "site", "new"));
        Assert.Equal("", await SetAsync(host.Client, "site", value: null));
    }

    private static async Task<string> SetAsync(ManagerClient client, string name, string? value)
    {
        await client.SetAttributeAsync(new AttributeUpdate { Name = name, Value = value, Lifetime = AttributeLifetime.Permanent });
        var all = await client.GetAttributesAsync(lifetime: AttributeLifetime.Permanent);
        return string.Join(' ', all.Select(attribute => $"{attribute.Name}={attribute.Value}"));
    }
}
