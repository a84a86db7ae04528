using System.Globalization;
using System.Text;
using System.Text.Json;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Mainstay.Reports;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Api;

/// <summary>
/// Accepts or refuses API connections. Any user can open the socket, so the peer credentials from the kernel decide. A
/// refused client gets an HTTP response with the reason, but can neither flood the log nor hold many connections.
/// </summary>
internal sealed class ApiAdmission(PeerAccess access, ILogger logger) : IDisposable
{
    private const int PendingRefusalsMax = 32;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(1);

    private int _listenedTo;
    private int _untold;
    private long _silentUntilMs;

    /// <summary>Serves the connection, with its <see cref="ApiCaller"/> among the features, or turns it away.</summary>
    public async Task AdmitAsync(ConnectionDelegate next, ConnectionContext context)
    {
        var reason = Message.Of("caller-unnamed", "the kernel does not say which user it is");
        if (context.Features.Get<IConnectionSocketFeature>()?.Socket is { } socket
            && PeerAccess.TryReadPeer(socket, out var user, out var group))
        {
            try
            {
                if (await access.IdentifyAsync(user, group, context.ConnectionClosed).ConfigureAwait(false) is { } caller)
                {
                    context.Features.Set(caller);
                    await next(context).ConfigureAwait(false);
                    return;
                }

                reason = Message.Of(
                    "caller-not-admitted",
                    $"user {user:user} is neither root nor hacluster nor in group haclient of this host");
            }
            catch (IOException failure)
            {
                reason = Message.Of(
                    "caller-lookup-failed", $"user {user:user} cannot be looked up: {failure.Message:reason}");
            }
            catch (OperationCanceledException)
            {
                return;
            }
        }

        Report(reason.Text);
        await AnswerAsync(context, reason).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public void Dispose() => access.Dispose();

    private void Report(string reason)
    {
        var now = Environment.TickCount64;
        if (now < Interlocked.Read(ref _silentUntilMs))
        {
            Interlocked.Increment(ref _untold);
            return;
        }

        Interlocked.Exchange(ref _silentUntilMs, now + (long)Silence.TotalMilliseconds);
        logger.ConnectionRefused(reason, Interlocked.Exchange(ref _untold, 0));
    }

    /// <summary>
    /// Sends the refusal. It first waits briefly for the request, because a client reads only after sending.
    /// </summary>
    private async Task AnswerAsync(ConnectionContext context, Message reason)
    {
        try
        {
            if (Interlocked.Increment(ref _listenedTo) > PendingRefusalsMax)
            {
                context.Abort();
                return;
            }

            using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.ConnectionClosed);
            limit.CancelAfter(WaitTimeout);
            var read = await context.Transport.Input.ReadAsync(limit.Token).ConfigureAwait(false);
            context.Transport.Input.AdvanceTo(read.Buffer.End);
            await context.Transport.Output.WriteAsync(Refusal(reason), limit.Token).ConfigureAwait(false);
        }
        catch (Exception exception) when (exception is OperationCanceledException or IOException)
        {
            context.Abort();
        }
        finally
        {
            Interlocked.Decrement(ref _listenedTo);
        }
    }

    private static byte[] Refusal(Message reason)
    {
        var error = ManagerError.Of(
            AnswerCodes.Permission, Message.Of("caller-refused", $"Permission denied: {reason:reason}."));
        var body = JsonSerializer.SerializeToUtf8Bytes(error, ApiJson.Default.ManagerError);
        var head = string.Create(
            CultureInfo.InvariantCulture,
            $"HTTP/1.1 403 Forbidden\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n");
        return [.. Encoding.ASCII.GetBytes(head), .. body];
    }
}
