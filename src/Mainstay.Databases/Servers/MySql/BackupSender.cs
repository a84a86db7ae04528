using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Sends backups of a MariaDB primary, because its tool must run beside the data. A receiver gets the position before the backup, the
/// backup, and the tool's error, which is empty after a success.
/// </summary>
internal sealed class BackupSender : IDisposable
{
    private readonly LocalDatabase _database;
    private readonly MySqlDialect _dialect;
    private readonly CancellationTokenSource _ending = new();
    private readonly Socket _listener = new(SocketType.Stream, ProtocolType.Tcp);

    public BackupSender(LocalDatabase database, MySqlDialect dialect)
    {
        _database = database;
        _dialect = dialect;
        var any = _listener.AddressFamily == AddressFamily.InterNetworkV6 ? IPAddress.IPv6Any : IPAddress.Any;
        _listener.Bind(new IPEndPoint(any, database.Server.CopyPort ?? ServerInstallation.UsualCopyPort));
        _listener.Listen();
        var ending = _ending.Token;
        _ = Task.Run(() => ServeAsync(ending), ending);
    }

    public void Dispose()
    {
        _ending.Cancel();
        _listener.Dispose();
        _ending.Dispose();
    }

    private async Task ServeAsync(CancellationToken ending)
    {
        using var certificate = BackupChannel.NewCertificate();
        while (!ending.IsCancellationRequested)
        {
            try
            {
                using var channel = new BackupChannel(await _listener.AcceptAsync(ending));
                await channel.AcceptAsync(certificate, _database.Password, ending);
                await SendAsync(channel, ending);
            }
            catch (Exception error) when (KeeperException.IsExpected(error) && !ending.IsCancellationRequested)
            {
                new DatabaseJournal(_database).Write($"A copy was not sent: {error.Message}");
            }
        }
    }

    private async Task SendAsync(BackupChannel channel, CancellationToken ending)
    {
        using var session = _dialect.ConnectLocally();
        await channel.WriteTextAsync(_dialect.Applied(session, isPrimary: true).ToString(), ending);
        using var backup = ProcessRunner.StartWithoutLimit(Command());
        try
        {
            var errors = backup.StandardError.ReadToEndAsync(ending);
            await channel.SendAsync(backup.StandardOutput.BaseStream, ending);
            await backup.WaitForExitAsync(ending);
            await channel.WriteTextAsync(backup.ExitCode == 0 ? "" : KeeperTool.Failure(backup.ExitCode, await errors).Message, ending);
        }
        finally
        {
            // The tool blocks commits near its end, so it must not stay behind.
            backup.Kill();
        }
    }

    private ProcessStartInfo Command()
    {
        var server = _database.Server;
        var include = server.Configuration is { } configuration ? $"!include {configuration}" : "";
        var login = _database.WriteForServer(
            "backup.cnf", $"{include}\n[mariadb-backup]\npassword={MySqlDialect.Quote(_database.Password)}\n");
        _database.User.CreateFolder(_database.SpareFolder);
        return _database.User.Prepare(
            _database.Tool("mariadb-backup"),
            server.Configuration is null ? $"--defaults-extra-file={login}" : $"--defaults-file={login}",
            $"--user={DatabaseNames.KeeperAccount}",
            $"--socket={server.Socket}",
            $"--datadir={server.DataFolder}",
            $"--target-dir={_database.SpareFolder}",
            "--backup",
            "--stream=xbstream");
    }
}
