using System.Buffers.Binary;
using System.Diagnostics;
using System.Formats.Tar;
using System.IO.Compression;
using System.Numerics;
using System.Text;
using ICSharpCode.SharpZipLib.BZip2;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Manager.Core;
using Mainstay.Operations.Local;
using Mainstay.Platform;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Input;

/// <summary>A wrong file below the limits must not take the memory of a node that runs services.</summary>
public sealed class WrongFileTests : IDisposable
{
    private const int FileSize = 8 << 20;
    private const int OwnMemory = 32 << 20;
    private const string Ring = "pcs --corosync_conf FILE quorum config";
    private const string Load = "crm configure load update FILE";
    private const string Restore = "config restore --local FILE";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-wrong-file-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [Suite(Suite.Long)]
    [InlineData("crm_verify -x FILE", "<x/>", "far more than a CIB")]
    [InlineData("crm_verify -x FILE", "<unknown-element/>", "'unknown-element' is not allowed")]
    [InlineData("crm_simulate -x FILE -R", "<x a=''/>", "far more than a CIB")]
    [InlineData("pcs -f FILE status", "<x/>", "far more than a CIB")]
    [InlineData("cibadmin --replace -x FILE", "<x/>", "far more than a CIB")]
    [InlineData("crm_diff -o FILE -n FILE", "<x/>", "far more than a CIB")]
    [InlineData("apply --dry-run FILE", "<x/>", "far more than a CIB")]
    [InlineData("apply --dry-run FILE", "1,2\n", "1,2")]
    [InlineData("apply --dry-run FILE", "\n", "has no definitions")]
    [InlineData("apply --dry-run FILE", "#\n", "comments follow each other")]
    [InlineData("apply --dry-run FILE", "a\\\n", "the command goes on")]
    [InlineData("crm configure load update FILE", "1,2\n", "1,2")]
    [InlineData(Load, "primitive a Dummy\n", "Duplicate resource: a")]
    [InlineData("apply --dry-run --prune FILE", "primitive a Dummy\n", "Duplicate resource: a")]
    [InlineData("crm_diff -o CIB -p FILE", "<x/>", "far more than a CIB")]
    [InlineData("replay FILE", "1,2\n", "is not an archive")]
    [InlineData(Restore, "1,2\n", "is not an archive")]
    [InlineData("backup verify FILE", "1,2\n", "was not made by")]
    [InlineData("crm -f FILE", "#\n", "comments follow each other")]
    [InlineData(Ring, "1,2\n", "line 1")]
    [InlineData(Ring, "a:1\n", "100000 statements")]
    [InlineData(Ring, "a{\n", "100000 statements")]
    public void A_refusal_takes_at_most_ten_times_the_size_of_the_file(string command, string filling, string reason)
    {
        var empty = CibDocument.CreateEmpty().ToXml();
        var content = Repeat(filling);
        var isXml = filling.StartsWith('<');
        var file = Write("wrong", isXml ? empty.Replace("<resources/>", $"<resources>{content}</resources>") : content);

        AssertRefusal(command, file, FileSize, reason);
    }

    [Theory]
    [Suite(Suite.Long)]
    [InlineData(Load, "node a\n")]
    [InlineData(Load, "#\n#\n#\n#\n#\n#\n#\n#\nnode a\n")]
    [InlineData("apply --dry-run FILE", "property a=1 b=2\n")]
    [InlineData("apply --dry-run --prune FILE", "property a=1 b=2\n")]
    public void The_definitions_before_a_wrong_line_are_not_kept(string command, string filling) =>
        AssertRefusal(command, Write("wrong", Repeat(filling) + "1,2\n"), FileSize, "1,2");

    [Fact]
    [Suite(Suite.Long)]
    public void Long_wrong_lines_are_not_collected() =>
        AssertRefusal(Load, Write("wrong", Repeat(Repeat("a ", FileSize / 16) + "\n")), FileSize, "line 1");

    [Theory]
    [Suite(Suite.Long)]
    [InlineData("replay FILE", '0')]
    [InlineData("replay FILE", 'L')]
    [InlineData("replay FILE", 'x')]
    [InlineData(Restore, '0')]
    public void The_length_that_an_archive_claims_takes_no_memory(string command, char entryType)
    {
        const int ClaimedSize = 200 << 20;
        var file = PathOf("wrong.tar.bz2");
        using (var packed = new BZip2OutputStream(File.Create(file))) packed.Write(TarHeader(entryType, ClaimedSize));

        AssertRefusal(command, file, size: 0, "is not an archive");
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_report_is_not_unpacked_into_memory()
    {
        var file = PathOf("wrong.tar.gz");
        File.WriteAllBytes(file, ReportArchive.Pack([new("zeros", new byte[2 * OwnMemory])], isBzip2: false));

        AssertRefusal("replay FILE", file, new FileInfo(file).Length, "there is no recording");
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_backup_with_a_huge_version_is_refused_briefly()
    {
        var file = PathOf("wrong.tar.bz2");
        var files = new Dictionary<string, byte[]>(StringComparer.Ordinal)
        {
            ["version.txt"] = Encoding.ASCII.GetBytes(Repeat("2")),
            ["corosync.conf"] = [0],
            ["cib.xml"] = [0],
        };
        File.WriteAllBytes(file, ConfigurationBackup.Pack(files));

        AssertRefusal(Restore, file, FileSize, $"has format '{Repeat("2", 100)}';");
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Steps_of_tiny_values_are_refused()
    {
        Write("steps.jsonl", $"{{\"outputs\":[{Repeat("\"a\",")}0]}}\n{{}}\n");

        AssertRefusal("replay FILE", _folder.FullName, FileSize, "a text of its size");
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_length_that_a_recording_claims_takes_no_memory()
    {
        File.WriteAllBytes(PathOf("a.flight"), [.. "MSFLIGH\u0002"u8, .. FlightBlock([0], claimedSize: 500 << 20)]);

        AssertRefusal("replay FILE", _folder.FullName, size: 0, "cannot be unpacked");
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_outputs_of_an_incomplete_step_are_not_kept()
    {
        var file = BeginRecording("1.0.0");

        // A timeout announces more outputs than follow. Each of them is an empty probe of three bytes.
        byte[] step = [0, 0, 0, 2, 0xff, 0xff, 0xff, 0x7f, .. Encoding.ASCII.GetBytes(Repeat("\u0003\0\0"))];
        File.AppendAllBytes(file, FlightBlock(step, step.Length));

        AssertRefusal("replay FILE", _folder.FullName, FileSize, "a step in this block cannot be read");
    }

    // No command reads these without a cluster. All that is allocated counts here, which is stricter than a cap.
    [Theory]
    [Suite(Suite.Long)]
    [InlineData("call", "a text of its size")]
    [InlineData("known-hosts", "a text of its size")]
    [InlineData("certificate", "PEM format")]
    public void A_host_refuses_a_wrong_text_within_ten_times_its_size(string kind, string reason)
    {
        var text = $"[{Repeat("0,")}0]";
        var call = HostCall.Of("any", ("data_json", text));
        Write(KnownHosts.FileName, text);
        var certificate = new HostCertificate(new HostPaths(PathOf("corosync.conf"), PathOf("state"), PathOf("run")));
        Action read = kind switch
        {
            "call" => () => call.Data.TextsAt(),
            "known-hosts" => () => new KnownHosts(_folder.FullName).All(),
            _ => () => certificate.Replace(text, text, DateTimeOffset.UnixEpoch),
        };
        var before = GC.GetAllocatedBytesForCurrentThread();

        var refusal = Assert.Throws<HostException>(read);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 10 * FileSize);
        Assert.Contains(reason, refusal.Message);
    }

    [Fact]
    public void A_settings_file_is_read_line_by_line()
    {
        var text = "A=1\n" + Repeat("\n");
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Equal("1", AgentSettings.Assignments(text).First().Value);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, FileSize);
    }

    [Theory]
    [InlineData("0, ", false)]
    [InlineData("null,", false)]
    [InlineData("{ },", false)]
    [InlineData("[],", false)]
    [InlineData("\"a\",", true)]
    [InlineData("[\"a\"],", true)]
    [InlineData("{\"a\":0,\"b\":[],\"c\":{}},", true)]
    public void Json_may_have_any_number_of_texts_and_objects_as_in_earlier_releases(string item, bool isAccepted)
    {
        var text = $"[{string.Concat(Enumerable.Repeat(item, 500_000))}0]";

        Assert.Equal(isAccepted, JsonBound.Check(text) is null);
    }

    [Fact]
    public void Json_is_accepted_with_the_most_steps_or_with_commas_in_a_text()
    {
        var step = ChangeStep.Of("resource enable", Enumerable.Repeat("a", 1000));
        var steps = new ChangeRequest { Steps = [.. Enumerable.Repeat(step, 1000)] };

        Assert.Null(JsonBound.Check(ContractJson.Write(steps)));
        Assert.Null(JsonBound.Check($"[\"\\\"{Repeat(",", 1 << 20)}\"]"));
    }

    [Fact]
    public void A_large_entry_of_an_archive_is_read_whole()
    {
        var content = Encoding.ASCII.GetBytes(Repeat("0123456", 3 << 20));

        var files = ReportArchive.Unpack(ReportArchive.Pack([new("large", content)], isBzip2: false), "the report");

        Assert.True(content.AsSpan().SequenceEqual(Assert.Single(files).Value));
    }

    [Fact]
    public void A_large_block_and_a_large_step_of_a_recording_are_read_whole()
    {
        var version = Repeat("0123456", 3 << 20);
        var file = BeginRecording(version);
        var probes = Encoding.ASCII.GetBytes(Repeat("\u0003\0\0", 3 * 16_384));
        byte[] step = [0, 0, 0, 2, 0x80, 0x80, 1, .. probes, 0];
        File.AppendAllBytes(file, FlightBlock(step, step.Length));
        using var stream = File.OpenRead(file);

        var reader = FlightReader.TryOpen(stream, out _)!;

        Assert.Equal(version, reader.Start.Version);
        Assert.Equal(16_384, Assert.Single(reader.ReadSteps()).Outputs.Count);
        Assert.Null(reader.Damage);
    }

    private static string Repeat(string filling, int size = FileSize) =>
        string.Concat(Enumerable.Repeat(filling, size / filling.Length));

    private static byte[] TarHeader(char entryType, int claimedSize)
    {
        using var archive = new MemoryStream();
        using (var tar = new TarWriter(archive)) tar.WriteEntry(new GnuTarEntry(TarEntryType.RegularFile, "cib.xml"));
        var header = archive.ToArray()[..512];
        header[156] = (byte)entryType;
        PutOctal(claimedSize, offset: 124, digits: 11);
        "        "u8.CopyTo(header.AsSpan(148));
        PutOctal(header.Sum(value => value), offset: 148, digits: 6);
        return header;

        void PutOctal(int number, int offset, int digits) =>
            Encoding.ASCII.GetBytes(Convert.ToString(number, 8).PadLeft(digits, '0') + '\0').CopyTo(header, offset);
    }

    private static byte[] FlightBlock(byte[] content, int claimedSize)
    {
        var buffer = new byte[BrotliEncoder.GetMaxCompressedLength(content.Length)];
        Assert.True(BrotliEncoder.TryCompress(content, buffer, out var size, quality: 1, window: 22));
        var packed = buffer[..size];
        var header = new byte[12];
        BinaryPrimitives.WriteInt32LittleEndian(header, size);
        BinaryPrimitives.WriteInt32LittleEndian(header.AsSpan(4), claimedSize);
        var checksum = ~packed.Aggregate(uint.MaxValue, BitOperations.Crc32C);
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(8), checksum);
        return [.. header, .. packed];
    }

    private void AssertRefusal(string command, string file, long size, string reason)
    {
        var cib = Write("cib.xml", CibDocument.CreateEmpty().ToXml());
        var words = command.Split(' ').Select(word => word switch { "FILE" => file, "CIB" => cib, _ => word });
        var start = new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "mainstay"), words)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["CIB_file"] = cib;
        start.Environment["MAINSTAY_COROSYNC_CONF"] = PathOf("corosync.conf");
        start.Environment["MAINSTAY_STATE_DIR"] = PathOf("state");
        start.Environment["MAINSTAY_RUN_DIR"] = PathOf("run");
        start.Environment["DOTNET_GCHeapHardLimit"] = $"{OwnMemory + (10 * size):x}";

        var exit = new ProcessRunner(start, TimeSpan.FromMinutes(5)).Run(TestContext.Current.CancellationToken);

        Assert.NotEqual(0, exit.ExitCode);
        Assert.Contains(reason, exit.Error + exit.Output);
        Assert.DoesNotContain("memory", exit.Error);
    }

    private string BeginRecording(string version)
    {
        var identity = new ManagerIdentity(1, "n1", "run", "lab");
        var start = new FlightStart { Version = version, Identity = identity, Nodes = [] };
        var file = PathOf("a.flight");
        using var writer = new FlightWriter(File.Create(file), start);
        return file;
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);

    private string Write(string name, string text)
    {
        var path = PathOf(name);
        File.WriteAllText(path, text);
        return path;
    }
}
