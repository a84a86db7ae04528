using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Connections;

namespace Mainstay.Node;

/// <summary>Sends a browser that has asked for <c>http://NODE:2224/</c> to https. Nothing else is served without TLS.</summary>
internal static partial class PlainHttpRedirect
{
    private const int HeadSizeMax = 8192;

    /// <summary>Answers a plain GET, and passes every other connection on to TLS.</summary>
    public static async Task HandleAsync(ConnectionContext connection, ConnectionDelegate tls)
    {
        using var limit = new CancellationTokenSource(NodeServer.HandshakeLimit);
        try
        {
            if (await BeginsWithGetAsync(connection.Transport.Input, limit.Token))
            {
                await RedirectAsync(connection.Transport, limit.Token);
                return;
            }
        }
        catch (Exception error) when (error is OperationCanceledException or IOException)
        {
            return;
        }

        await tls(connection);
    }

    private static async Task<bool> BeginsWithGetAsync(PipeReader input, CancellationToken cancellation)
    {
        var read = await input.ReadAsync(cancellation);
        var isGet = read.Buffer.FirstSpan is [(byte)'G', ..];
        input.AdvanceTo(read.Buffer.Start);
        return isGet;
    }

    private static async Task RedirectAsync(IDuplexPipe transport, CancellationToken cancellation)
    {
        string head;
        ReadResult read;
        do
        {
            read = await transport.Input.ReadAsync(cancellation);
            head = Encoding.ASCII.GetString(read.Buffer.Slice(0, Math.Min(read.Buffer.Length, HeadSizeMax)));
            transport.Input.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
        while (!head.Contains("\r\n\r\n", StringComparison.Ordinal) && head.Length < HeadSizeMax && !read.IsCompleted);

        var host = HostHeader().Match(head);
        var status = host.Success ? $"307 Temporary Redirect\r\nLocation: https://{host.Groups["host"].Value}/" : "400 Bad Request";
        transport.Output.Write(Encoding.ASCII.GetBytes($"HTTP/1.1 {status}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"));
        await transport.Output.FlushAsync(cancellation);
    }

    [GeneratedRegex(@"\r\nHost: *(?<host>[\w.:\[\]-]+)\r\n", RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 1000)]
    private static partial Regex HostHeader();
}
