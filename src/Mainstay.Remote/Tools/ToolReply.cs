using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Mainstay.Remote.Tools;

/// <summary>The answer to a <see cref="ToolCall"/>.</summary>
internal sealed class ToolReply(Stream stream)
{
    private bool _hasBegun;

    public Task SendAsync<T>(T value, JsonTypeInfo<T> type) => SendAsync("200 OK", JsonSerializer.SerializeToUtf8Bytes(value, type));

    public Task SendAsync(string text) => SendAsync("200 OK", Encoding.UTF8.GetBytes(text));

    /// <summary>
    /// Sends an error. Once an event stream has begun, only closing the connection can signal the error.
    /// </summary>
    public Task RefuseAsync(byte[] error) => _hasBegun ? Task.CompletedTask : SendAsync("409 Conflict", error);

    /// <summary>Sends the next part of an event stream.</summary>
    public async Task StreamAsync(string text)
    {
        var head = _hasBegun ? "" : "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nConnection: close\r\n\r\n";
        _hasBegun = true;
        await stream.WriteAsync(Encoding.UTF8.GetBytes(head + text));
    }

    private async Task SendAsync(string status, byte[] body)
    {
        _hasBegun = true;
        var head = $"HTTP/1.1 {status}\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(head));
        await stream.WriteAsync(body);
    }
}
