using Mainstay.Hosts;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Cli.Tests.ServiceFiles;

public sealed class DatabaseSettingsTests : IDisposable
{
    private readonly SampleFiles _files = new();

    private DatabaseSettings Settings => new(excluded: [], dataFolders: [_files.Folder]);

    [Theory]
    [InlineData("..")]
    [InlineData(".")]
    [InlineData("base")]
    [InlineData("base/1/1259")]
    [InlineData("../wal")]
    public void No_data_can_be_added_to_the_files(string name)
    {
        _files.Write("base/1/1259", "");
        _files.Write("../wal/000000010000000000000003", "");

        var failure = Assert.Throws<HostException>(() => Settings.Learn([], [Path.GetFullPath(_files[name])]));

        Assert.Equal("files-database-data", failure.Detail.Code);
    }

    [Fact]
    public void PostgreSql_has_its_includes_and_access_rules_but_neither_its_data_nor_its_certificate()
    {
        var main = _files.Write("postgresql.conf", $"""
            include_dir = 'conf.d'   # more
            INCLUDE 'with space.conf'
            #include 'unused.conf'
            include_dir '.'
            hba_file = '{_files["rules/hba"]}'
            ssl_cert_file = '{_files["server.crt"]}'
            """);
        string[] others = ["PG_VERSION", "postgresql.auto.conf", "server.crt", "unused.conf", "with space.conf", "rules/hba", "site"];
        foreach (var name in others) _files.Write(name, "");
        _files.Write("conf.d/a.conf", "include_if_exists '../site'\r\ninclude '../postgresql.conf'\r\n");

        Assert.Equal(["conf.d", "postgresql.conf", "rules/hba", "site", "with space.conf"], Learn(main, _files["missing.conf"]));
    }

    [Fact]
    public void MySql_has_its_includes_behind_links()
    {
        _files.Write("mariadb.cnf", $"[client]\n!includedir {_files["conf.d"]}/\n!include /etc/passwd\n");
        _files.Write("conf.d/50-server.cnf", $"!include {_files["site.cnf"]}");
        _files.Write("site.cnf", "");
        File.CreateSymbolicLink(_files["my.cnf"], "mariadb.cnf");

        Assert.Equal(["conf.d", "mariadb.cnf", "site.cnf"], Learn(_files["my.cnf"]));
    }

    [Theory]
    [InlineData("port = 1", 0)]
    [InlineData("port = 2", 1)]
    public void Only_the_content_of_a_file_makes_a_standby_differ(string text, int count)
    {
        _files.List = Settings.Learn([_files.Write("site.conf", "port = 1")], added: []);
        var primary = _files.Report();
        _files.Write("site.conf", text, HostFile.Private);

        Assert.Equal(count, new FileComparison(primary, _files.Report()).RealChanges.Count);
    }

    public void Dispose() => _files.Dispose();

    private IEnumerable<string> Learn(params string[] first) =>
        Settings.Learn(first, added: []).Roots.Select(root => Path.GetRelativePath(_files.Folder, root.Path));
}
