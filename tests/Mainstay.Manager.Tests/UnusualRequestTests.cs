using System.Net.Sockets;
using System.Text.Json;
using Mainstay.Client;

namespace Mainstay.Manager.Tests;

/// <summary>Requests that the tools do not make, but other programs may.</summary>
public sealed class UnusualRequestTests
{
    [Fact]
    public async Task What_cannot_be_carried_out_is_refused_with_a_reason_and_the_manager_goes_on()
    {
        using var folder = new TemporaryFolder();
        await using var host = new ManagerDaemonTests.Host(folder);
        await host.ConfigureAsync();
        using var client = new HttpClient(new SocketsHttpHandler
        {
            ConnectCallback = async (_, token) =>
            {
                var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(folder["run/manager.sock"]), token);
                return new NetworkStream(socket, ownsSocket: true);
            },
        });

        Assert.Equal("409 There is no operation '99'.", await PostAsync("cib/operations", """{"operation":99}"""));
        Assert.Equal("400 An attribute must have a name.", await PostAsync("attributes", """{"name":null,"value":"1"}"""));
        Assert.Equal(
            "400 An attribute must have a name.", await PostAsync("attributes", """{"name":"","value":"1","lifetime":"permanent"}"""));
        Assert.Equal("400 '' and '' are not valid names of a resource and a parameter.", await PostAsync("secrets", "{}"));

        // A week, and more than there will ever be.
        Assert.Equal("409 There is no node 'nobody'.", await PostAsync("nodes/nobody/fence", """{"timeoutMs":604800000}"""));
        Assert.Equal("409 There is no node 'nobody'.", await PostAsync("nodes/nobody/fence", $$"""{"timeoutMs":{{long.MaxValue}}}"""));
        using var idle = await client.GetAsync($"http://mainstay/v1/idle?timeout={decimal.MaxValue}");
        Assert.True(idle.IsSuccessStatusCode);
        Assert.True((await host.Client.GetStatusAsync()).HaveQuorum);

        async Task<string> PostAsync(string path, string body)
        {
            using var answer = await client.PostAsync($"http://mainstay/v1/{path}", new StringContent(body));
            var error = JsonSerializer.Deserialize(await answer.Content.ReadAsByteArrayAsync(), ApiJson.Default.ManagerError);
            Assert.Equal(error?.Message, error?.Detail?.Text);
            return $"{(int)answer.StatusCode} {error?.Message}";
        }
    }
}
