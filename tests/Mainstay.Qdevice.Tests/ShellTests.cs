using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Mainstay.Hosts;
using Mainstay.Qnetd.Arbitration;
using Mainstay.Qnetd.Wire;

namespace Mainstay.Qdevice.Tests;

/// <summary>The arbiter on a port of the loopback interface, its file, and programs of heuristics.</summary>
public sealed class ShellTests : IDisposable
{
    private static readonly X509Certificate2 s_authority = Certificate("QNet CA", null);
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly CancellationTokenSource _ending = new();
    private readonly Socket _listener = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly Lines _log = new();

    private string JournalFile => Path.Combine(_folder.FullName, "votes");

    [Theory]
    [InlineData("c", 2001, true, "has expired")]
    [InlineData("c", 2999, false, "not signed by the trusted authority")]
    [InlineData("d", 2999, true, "is for 'd', not for its cluster 'c'")]
    [InlineData(null, 0, true, "no certificate")]
    public async Task A_wrong_certificate_is_refused_with_the_reason(string? name, int until, bool isOurs, string reason)
    {
        Serve(Certificate("Qnetd Server", s_authority));
        var own = name is null ? null : Certificate(name, isOurs ? s_authority : Certificate("QNet CA", null), until);
        Assert.Null(await ApplyAsync(own));
        Assert.Contains(reason, await _log.First.Task);
        Assert.Equal(QnetType.InitReply, await ApplyAsync(Certificate("c", s_authority)));
    }

    [Theory]
    [InlineData("Qnetd Server", 2001, true, true)]
    [InlineData("Qnetd Server", 2999, false, false)]
    [InlineData("another cluster", 2999, true, false)]
    public async Task Of_an_arbiter_only_age_is_forgiven(string name, int until, bool isOurs, bool isTaken)
    {
        Serve(Certificate(name, isOurs ? s_authority : Certificate("QNet CA", null), until));
        Assert.Equal(isTaken, await ApplyAsync(Certificate("c", s_authority)) is not null);
    }

    [Fact]
    public async Task Foreign_bytes_get_an_error_or_the_end_and_others_are_served()
    {
        Serve(Certificate("Qnetd Server", s_authority));
        using var connection = await ConnectAsync();
        (byte[], QnetError)[] cases =
        [
            ([0, 99, 0, 0, 0, 0], QnetError.UnsupportedMessage), ([0, 0, 0, 0, 0, 1, 7], QnetError.Undecodable),
            ([0, 0, 0, 1, 0, 0, .. new byte[65536]], QnetError.MessageTooLong), ([0, 3, 0, 0, 0, 0], QnetError.TlsRequired),
        ];
        foreach (var (bytes, error) in cases)
        {
            connection.Send(bytes);
            Assert.Equal(error, QnetMessage.Read(await connection.ReadAsync())!.Error);
        }

        connection.Send([.. "GET / HTTP/1.0\r\n\r\n"u8]);
        Assert.Contains("does not speak", await _log.First.Task);
        Assert.Equal(QnetType.InitReply, await ApplyAsync(Certificate("c", s_authority)));
    }

    [Fact]
    public async Task Given_votes_are_read_back_and_a_damaged_file_is_named()
    {
        var (journal, next) = (new VoteJournal(JournalFile, _log), new VoteJournal(JournalFile, _log));
        journal.Store(new("two words", [new([1, 3], 26_000)]));
        journal.Store(new("healed", [new([1], 1)]));
        journal.Store(new("healed", []));
        await journal.Written;
        Assert.Equivalent(new ArbiterOutput.Remember("two words", [new([1, 3], 26_000)]), Assert.Single(next.Load()), strict: true);
        await next.Written;
        await File.WriteAllTextAsync(JournalFile, "26", _ending.Token);
        Assert.Contains("is damaged", Assert.Throws<HostException>(next.Load).Message);
    }

    [Theory]
    [InlineData("test \"a b;\" = a\\ b;", true)]
    [InlineData("false || true", false)]
    [InlineData("/no/such/program", false)]
    public async Task Heuristics_are_words_and_no_script(string command, bool passes) =>
        Assert.Equal(passes, await HeuristicsRun.PassesAsync(["true", command], _log, _ending.Token));

    [Fact]
    public async Task Heuristics_that_hang_have_failed()
    {
        var run = HeuristicsRun.PassesAsync(["tail -f /dev/null"], _log, _ending.Token);
        await _ending.CancelAsync();
        Assert.False(await run);
        Assert.Contains("killed", await _log.First.Task);
    }

    public void Dispose()
    {
        _ending.Cancel();
        _ending.Dispose();
        _listener.Dispose();
        _log.Dispose();
        _folder.Delete(recursive: true);
    }

    private static X509Certificate2 Certificate(string name, X509Certificate2? issuer, int until = 2999)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var (from, to) = (DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(until - 1970));
        if (issuer is not null) return request.Create(issuer, from, to, [1]).CopyWithPrivateKey(key);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        return request.CreateSelfSigned(from, to);
    }

    private void Serve(X509Certificate2 own)
    {
        _listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        _listener.Listen();
        _ = new ArbiterServer(new(), new QnetIdentity(s_authority, own), new VoteJournal(JournalFile, _log), _log).ServeAsync(_listener, 0, _ending.Token);
    }

    private async Task<QnetConnection> ConnectAsync()
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(_listener.LocalEndPoint!, _ending.Token);
        return new QnetConnection(socket);
    }

    /// <returns>What answers the first message under TLS; null where either end refuses the other.</returns>
    private async Task<QnetType?> ApplyAsync(X509Certificate2? own)
    {
        using var connection = await ConnectAsync();
        connection.Send(QnetWriter.Of(QnetType.Preinit, 1).AddCluster("c").ToBytes());
        await connection.ReadAsync();
        connection.Send(QnetWriter.Of(QnetType.StartTls, 2).ToBytes());
        try
        {
            await new QnetIdentity(s_authority, own).ConnectAsync(await connection.SecureAsync(), "Qnetd Server", TextWriter.Null);
            connection.Send(QnetWriter.Of(QnetType.Init, 3).ToBytes());
            return QnetMessage.Read(await connection.ReadAsync())?.Type;
        }
        catch (Exception error) when (QnetConnection.IsEnd(error))
        {
            return null;
        }
    }

    private sealed class Lines : TextWriter
    {
        private readonly StringBuilder _line = new();

        public TaskCompletionSource<string?> First { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value)
        {
            if (value == '\n') First.TrySetResult(_line.ToString());
            else _line.Append(value);
        }
    }
}
