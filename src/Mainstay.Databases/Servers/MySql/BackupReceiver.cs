using System.Net.Sockets;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>The other end of a <see cref="BackupSender"/>.</summary>
internal static class BackupReceiver
{
    /// <summary>Unpacks a backup into a new folder. Returns the position that the primary had before it.</summary>
    public static async Task<LogPosition> ReceiveAsync(
        LocalDatabase database, string address, string folder, CancellationToken cancellation)
    {
        using var channel = new BackupChannel(
            await DialAsync(address, database.Server.CopyPort ?? ServerInstallation.UsualCopyPort, cancellation));
        await LogInAsync(channel, database.Password, address, cancellation);
        var before = LogPosition.Parse(await channel.ReadTextAsync(cancellation));
        database.User.CreateFolder(folder);
        using var unpacker = ProcessRunner.StartWithoutLimit(database.User.Prepare(database.Tool("mbstream"), "-x", "-C", folder));
        var errors = unpacker.StandardError.ReadToEndAsync(cancellation);
        await channel.ReceiveAsync(unpacker.StandardInput.BaseStream, cancellation);
        unpacker.StandardInput.Close();
        if (await channel.ReadTextAsync(cancellation) is { Length: > 0 } failure) throw new KeeperException(Message.Verbatim(failure));
        await unpacker.WaitForExitAsync(cancellation);
        return unpacker.ExitCode == 0 ? before : throw KeeperTool.Failure(unpacker.ExitCode, await errors);
    }

    private static async Task LogInAsync(BackupChannel channel, string password, string address, CancellationToken cancellation)
    {
        try
        {
            await channel.LogInAsync(password, cancellation);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new KeeperException(Message.Of(
                "database-copy-login-late", $"{address:address} has not answered the request for a copy in time: check its load"));
        }
    }

    private static async Task<Socket> DialAsync(string address, int port, CancellationToken cancellation)
    {
        try
        {
            return await TcpDialer.ConnectAsync(address, port, TimeSpan.FromSeconds(10), cancellation);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            throw new KeeperException(Message.Of(
                "database-copy-port-closed", $"TCP port {port:port} of {address:address} cannot be reached: open it between the nodes"));
        }
    }
}
