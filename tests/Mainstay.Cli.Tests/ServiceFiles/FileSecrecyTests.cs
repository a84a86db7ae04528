using System.Text;
using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Cli.Tests.Api;
using Mainstay.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Platform;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.ServiceFiles;

/// <summary>The files of a service hold private keys, so only an administrator reaches them. ClusterBackupTests covers the backup.</summary>
public sealed class FileSecrecyTests : IDisposable
{
    private const string Key = "content-of-a-private-key";

    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("viewer", "preview")]
    [InlineData("viewer", "list")]
    [InlineData("operator", "preview")]
    [InlineData("operator", "yes")]
    public void Only_an_administrator_may_run_any_form_of_sync(string role, string option)
    {
        _api.Scopes = ApiScopes.Of(role);
        var change = new ChangeRequest { Steps = [ChangeStep.Of("sync", "g").With(option)] };

        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Start(change)).Problem.Code);
    }

    [Fact]
    public void The_preview_for_a_viewer_does_not_look_at_any_file()
    {
        _api.Scopes = ApiScopes.Of("viewer");

        var preview = _api.Preview(new ChangeRequest { Steps = [ChangeStep.Of("sync", "g")] });

        Assert.Equal((false, "", ""), (preview.IsPredicted, preview.Output, preview.Difference));
        Assert.Empty(preview.Reports);
    }

    [Fact]
    public void The_command_that_reads_contents_is_not_offered() =>
        Assert.Equal("command-unknown", Assert.Throws<ApiException>(() => CommandCatalog.Resolve(ChangeStep.Of("host files", "read"))).Problem.Code);

    [Fact]
    public void A_line_for_the_api_keeps_each_of_its_paths()
    {
        var change = RemoteTools.Change(["sync", "g", "--file", "/a", "--file", "/b c", "--node-file", "/d"]);

        var words = StepLines.Words(CommandCatalog.Resolve(Assert.Single(change.Steps!)));

        Assert.Equal(["--file=/a", "--file=/b c", "--node-file=/d", "--", "sync", "g"], words);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Neither_a_report_with_secrets_nor_an_export_has_the_stored_files()
    {
        var paths = HostPaths.Of(_api.Variable);
        HostFile.Write(Path.Combine(new SyncMarks(paths.StateDir, "g").Folder, "contents", "key"), Key);
        HostFile.Write(Path.Combine(paths.RunDir, "files", "g.json"), Key);
        HostFile.Write(Path.Combine(paths.StateDir, "flight", "00000001.flight"), "a recording");
        var archive = Path.Combine(paths.RunDir, "report.tar.gz");

        var export = _api.Do("export");
        _api.ManagerSocket = paths.ManagerSocket;
        _api.Do("report", archive, "--local", "--show-secrets");

        var report = ReportArchive.Unpack(File.ReadAllBytes(archive), archive);
        Assert.Contains(report, file => file.Key.EndsWith(".flight", StringComparison.Ordinal));
        Assert.DoesNotContain(report, file => Encoding.UTF8.GetString(file.Value).Contains(Key, StringComparison.Ordinal));
        Assert.DoesNotContain(Key, export, StringComparison.Ordinal);
    }
}
