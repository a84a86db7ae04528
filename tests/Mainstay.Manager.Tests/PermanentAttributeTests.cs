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

    private static async Task<string> SetAsync(ManagerClient client, string name, string? value)
    {
        await client.SetAttributeAsync(new AttributeUpdate { Name = name, Value = value, Lifetime = AttributeLifetime.Permanent });
        var all = await client.GetAttributesAsync(lifetime: AttributeLifetime.Permanent);
        return string.Join(' ', all.Select(attribute => $"{attribute.Name}={attribute.Value}"));
    }
}
