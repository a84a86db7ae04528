using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Learning;
using Mainstay.Platform;

namespace Mainstay.Cli.Tests.ServiceFiles;

/// <summary>The rules that need neither /etc nor a package. The catalogue of the lab tries real servers.</summary>
public sealed class FileLearnerTests : IDisposable
{
    private static readonly ProcessUser s_root = new(0, [0]);
    private static readonly ProcessUser s_worker = new(54321, [54321]);

    private readonly SampleFiles _files = new();

    [Theory]
    [InlineData("port 80", "# old\n\nport 80  \n; older\n")]
    [InlineData("port 80", "port 80 # usual")]
    [InlineData("a;\nb;", "// one\na; // two\n/* three\n four */\nb;")]
    public void A_comment_changes_no_statement(string plain, string commented) =>
        Assert.Equal(ConfigurationText.Statements(plain), ConfigurationText.Statements(commented));

    [Theory]
    [InlineData("a:\n  b: 1", "a:\nb: 1")]
    [InlineData("#include one.conf", "#include two.conf")]
    [InlineData("#!/bin/sh", "#!/bin/bash")]
    [InlineData("password = a#1", "password = a#2")]
    [InlineData("text \"a # 1\"", "text \"a # 2\"")]
    [InlineData("port 80\n", "port 80\r\n")]
    [InlineData("//server/one /mnt", "//server/two /mnt")]
    [InlineData("/* open\nport 1", "/* open\nport 2")]
    public void What_only_looks_like_a_comment_counts(string one, string other) =>
        Assert.NotEqual(ConfigurationText.Statements(one), ConfigurationText.Statements(other));

    [Theory]
    [InlineData("include /etc/app/conf.d/*.conf;", "/etc/app/conf.d")]
    [InlineData("zone \"shop\" { type master; file \"/etc/bind/db.shop\"; };", "/etc/bind/db.shop")]
    [InlineData("mail_location = maildir:/var/vmail/%n", "/var/vmail")]
    [InlineData("ssl_cert = </etc/tls/mail.pem", "/etc/tls/mail.pem")]
    [InlineData("path = /srv/My Share", "/srv/My Share")]
    [InlineData("command app -c/etc/app.conf", "/etc/app.conf")]
    [InlineData("DATABASE=sqlite:////var/lib/app/orders.db", "/var/lib/app/orders.db")]
    [InlineData("cert server.crt", "server.crt")]
    public void A_path_is_found_in_any_format(string line, string path) =>
        Assert.Contains(path, ConfigurationText.Names([line]).Select(name => name.Path));

    [Theory]
    [InlineData("location /srv/files {")]
    [InlineData("<Directory /var/www/>")]
    [InlineData("proxy_pass http://backend/var/lib")]
    public void A_url_is_no_path(string line) => Assert.DoesNotContain(ConfigurationText.Names([line]), name => name.Path.StartsWith('/'));

    [Theory]
    [InlineData("#!/bin/sh", "total=$(cat orders | jq .sum) && exec report-tool --all", "cat jq report-tool")]
    [InlineData("#!/usr/bin/env bash", "if grep -q x y; then gzip y; fi", "grep gzip")]
    [InlineData("#!/usr/bin/python3", "import json", "")]
    public void The_commands_of_a_shell_script_are_looked_for(string first, string line, string commands)
    {
        var paths = ConfigurationText.CommandsOf([first, line]).Select(name => name.Path);

        Assert.Equal(commands, string.Join(' ', paths.Select(Path.GetFileName).Distinct()));
    }

    [Theory]
    [InlineData("  ip-address: 192.0.2.1@53", true)]
    [InlineData("bind 192.0.2.1:443 ssl", true)]
    [InlineData("options { listen-on { 192.0.2.1; }; };", true)]
    [InlineData("ListenAddress=192.0.2.1", true)]
    [InlineData("server web1 192.0.2.1:80", false)]
    [InlineData("allow 192.0.2.1;", false)]
    [InlineData("local 192.0.2.1", true)]
    [InlineData("local-data: \"nas.lan A 192.0.2.1\"", false)]
    [InlineData("hosts allow = localhost 192.0.2.1", false)]
    [InlineData("server web1.local 192.0.2.1:80", false)]
    [InlineData("192.0.2.1 node1.local node1", false)]
    [InlineData("listen 127.0.0.1:80", false)]
    public void An_address_counts_only_where_a_server_listens_on_it(string line, bool counts) =>
        Assert.Equal(counts ? ["192.0.2.1"] : [], ConfigurationText.ListenAddresses([line]));

    [Fact]
    public void Includes_keys_and_the_links_to_them_are_followed()
    {
        var key = _files.Write("archive/key2.pem", "key");
        Directory.CreateDirectory(_files["live"]);
        File.CreateSymbolicLink(_files["live/key.pem"], "../archive/key2.pem");
        var inner = _files.Write("inner/tls.conf", $"key {_files["live/key.pem"]}\nca ca.crt\n# key {_files.Write("old.pem", "")}");
        var authority = _files.Write("inner/ca.crt", "authority");
        var main = _files.Write("main.conf", $"include {inner}\ninclude {_files["main.conf"]}\nhosts /etc/hosts");

        var list = Learn(main, s_root);

        Assert.Equal([key, authority, inner, _files["live/key.pem"], main], list.Roots.Select(root => root.Path));
        Assert.Empty(list.Data);
    }

    [Fact]
    public void Documents_are_files_but_their_uploads_are_data()
    {
        _files.Write("site/index.html", "page");
        File.SetUnixFileMode(Directory.CreateDirectory(_files["site/pictures"]).FullName, (UnixFileMode)0b111_111_111);

        var list = Learn(_files.Write("main.conf", $"root {_files["site"]};"), s_root, s_worker);

        Assert.Contains(_files["site"], list.Roots.Select(root => root.Path));
        Assert.Equal([_files["site/pictures"]], list.LocalData().Select(place => place.Path));
    }

    [Fact]
    public void A_folder_of_a_server_that_runs_as_root_is_never_copied()
    {
        _files.Write("share/letter.txt", "of a client");

        var list = Learn(_files.Write("main.conf", $"path = {_files["share"]}"), s_root);

        Assert.Equal([_files["share"]], list.LocalData().Select(place => place.Path));
        Assert.False(new FileScope(list).Covers(_files["share/letter.txt"]));
    }

    [Fact]
    public void A_file_that_is_open_for_writing_is_data_also_among_the_settings()
    {
        var orders = _files.Write("catalog", "");
        PathClue[] clues = [new(_files.Folder, RootSource.Added, ClueKind.Setting), new(orders, RootSource.Opened, ClueKind.Data)];

        var list = Learner([], s_root).Learn(clues);

        Assert.Equal([new DataPlace(orders, DataEvidence.Certain)], list.LocalData());
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("a lease", 1)]
    public void The_folder_of_a_package_holds_data_only_if_a_file_has_content(string content, int places)
    {
        _files.Write("state/module/enabled", content);

        var list = Learner([], s_root).Learn([new PathClue(_files["state"], RootSource.Package, ClueKind.PackagedData)]);

        Assert.Equal(places, list.LocalData().Count);
    }

    [Fact]
    public void A_folder_that_a_process_has_made_within_its_data_need_not_exist_on_other_nodes()
    {
        var inner = _files.Write("state/4f9a/userdata/status", "running");
        PathClue[] clues = [new(_files["state"], RootSource.Unit, ClueKind.Data), new(inner, RootSource.Opened, ClueKind.Mention)];

        var list = Learner([], s_root).Learn(clues);

        Assert.Equal([new DataPlace(_files["state"], DataEvidence.Certain)], list.Data);
    }

    [Fact]
    public void A_folder_for_uploads_that_only_another_node_has_is_not_compared()
    {
        _files.Write("site/index.html", "page");

        var list = Learn(_files.Write("main.conf", $"root {_files["site"]};"), s_root, s_worker);

        Assert.False(new FileScope(list).Covers(_files["site/uploads/picture.png"]));
        Assert.Empty(list.LocalData());
    }

    [Fact]
    public void Storage_of_the_cluster_is_neither_file_nor_local_data()
    {
        _files.Write("mounted/share/letter.txt", "of a client");
        File.CreateSymbolicLink(_files["share"], "mounted/share");
        var main = _files.Write("main.conf", $"path = {_files["share"]}");

        var list = Learner([_files["mounted"]], s_root).Learn([new PathClue(main, RootSource.Unit, ClueKind.Mention)]);

        Assert.Equal([main], list.Roots.Select(root => root.Path));
        Assert.Empty(list.Data);
    }

    [Fact]
    public void Long_tables_of_redirections_hide_no_file()
    {
        var certificate = _files.Write("keys/site.crt", "certificate");
        var tables = Enumerable.Range(0, 1500).Select(table => _files.Write(
            $"maps/{table}.conf", string.Concat(Enumerable.Range(0, 70).Select(page => $"/page-{table}-{page} moved;\n"))));
        var files = tables.Append(_files.Write("maps/the-last-file.conf", $"ssl_certificate {certificate};"));

        var list = Learner([], s_root).Learn([.. files.Select(file => new PathClue(file, RootSource.Unit, ClueKind.Setting))]);

        Assert.True(new FileScope(list).Covers(certificate));
    }

    public void Dispose() => _files.Dispose();

    private FileLearner Learner(HashSet<string> excluded, params ProcessUser[] users)
    {
        Assert.SkipWhen(FileStatus.Of(_files.Folder).Owner == s_worker.Id, "the test's user is the sample's worker");
        var cache = _files.NewCache();
        return new FileLearner(excluded, users, ownPackages: [], new PackageIndex(cache), cache);
    }

    private FileList Learn(string main, params ProcessUser[] users) =>
        Learner([], users).Learn([new PathClue(main, RootSource.Unit, ClueKind.Mention)]);
}
