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
/// Lets connections in or turns them away. The socket's mode lets everyone connect; the kernel's word on who it is decides. Who is turned
/// away is told why, in the form of an answer, but can neither fill the log nor keep many connections.
/// </summary>
internal sealed class ApiAdmission(PeerAccess access, ILogger logger) : IDisposable
{
    private const int ListenedToMax = 32;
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

    /// <summary>A client reads the answer once it has sent its request, so that is waited for a moment.</summary>
    private async Task AnswerAsync(ConnectionContext context, Message reason)
    {
        try
        {
            if (Interlocked.Increment(ref _listenedTo) > ListenedToMax)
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
