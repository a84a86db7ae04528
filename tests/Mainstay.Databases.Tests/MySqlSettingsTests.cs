using Mainstay.Databases.Adoption;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;
using Mainstay.Databases.Servers.MySql;

namespace Mainstay.Databases.Tests;

public sealed class MySqlSettingsTests : IDisposable
{
    private static readonly ServerInstallation s_server =
        new(DatabaseEngine.MySQL, "/usr/sbin/mysqld", "/var/lib/mysql", "mysql", 3306, "/run/s");

    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Options_come_from_the_servers_groups_in_the_order_of_their_files()
    {
        Write("parts/b.cnf", "[mysqld-8.0]\nold=1\n[mysqld-8.4]\nLoose-New = 'a#b' # why\n[mariadb]\nother=1");
        Write("parts/a.cnf", "[server]\nskip-name-resolve # no=1\n[client]\nuser=root");
        var main = Write("my.cnf", $"[mysqld]\n;off=1\n!includedir {_folder}/parts\nlast=2");

        var options = ServerOptions.Read(s_server with { Configuration = main }, "8.4.2");

        Assert.Equal(["--skip_name_resolve", "--loose-new=a#b", "--last=2"], options.Select(option => option.ToWord()));
    }

    [Fact]
    public void A_file_that_the_server_cannot_read_has_no_options()
    {
        var closed = Write("closed.cnf", "[mysqld]\nhidden=1");
        File.SetUnixFileMode(closed, UnixFileMode.UserRead);
        var main = Write("my.cnf", $"[mysqld]\n!include {closed}\nshown=1");

        var options = ServerOptions.Read(s_server with { Configuration = main, User = "nobody" });

        Assert.Equal("shown", Assert.Single(options).Name);
    }

    [Theory]
    [InlineData("s3-secret-key=a", true)]
    [InlineData("s3_access_key=a", true)]
    [InlineData("keyring_encrypted_file_password=a", true)]
    [InlineData("password_history=5", false)]
    [InlineData("ssl_key=/etc/key.pem", false)]
    public void A_secret_is_known_by_its_name(string line, bool isSecret) => Assert.Equal(isSecret, ServerOption.Parse(line).IsSecret);

    [Fact]
    public void Only_the_effective_value_of_an_option_counts_as_a_change()
    {
        string[] before = ["same=1", "same=2", "gone=1", "plugin-load-add=a", "plugin-load-add=b"];
        string[] after = ["same = 2", "new", "plugin_load_add=b"];

        var names = OptionChanges.Between([.. before.Select(ServerOption.Parse)], [.. after.Select(ServerOption.Parse)]);

        Assert.Equal(["gone", "new", "plugin_load_add"], names);
    }

    [Theory]
    [InlineData("16M", "16777216", true)]
    [InlineData("2", "2.000000", true)]
    [InlineData("true", "ON", true)]
    [InlineData("b,a", "A,B", true)]
    [InlineData("16M", "16", false)]
    [InlineData("99999999999999999999T", "0", false)]
    public void A_value_of_a_file_is_compared_as_the_server_reads_it(string written, string shown, bool isEqual) =>
        Assert.Equal(isEqual, SettingValue.AreEqual(written, shown));

    [Theory]
    [InlineData("sync_binlog", "1", false)]
    [InlineData("sync_binlog", "0", true)]
    [InlineData("super_read_only", "OFF", true)]
    [InlineData("replica_skip_errors", "all", true)]
    [InlineData("time_zone", "+02:00", false)]
    public void A_persisted_value_conflicts_if_it_would_defeat_the_keeper(string name, string value, bool conflicts) =>
        Assert.Equal(conflicts, KeptSettings.Conflicts(new MySqlDialect(new LocalDatabase("shop", s_server, "")), name, value));

    [Fact]
    public void The_hash_of_a_password_is_that_of_the_published_scheme() =>
        Assert.Equal("5B8vYYiY.CVt1RlTTf8KbXBH3hsxY/GNooZaBBGWEc5", PasswordHash.ShaCrypt("Hello world!", "saltstring"));

    [Theory]
    [InlineData("", true)]
    [InlineData("# /var/lib/mysql.mainstay/** rwk,", true)]
    [InlineData("  /var/lib/mysql.mainstay/** rwk,", false)]
    [InlineData("/var/lib/mysql.mainstay/ r, /var/lib/mysql.mainstay/** rwk,", false)]
    public void A_confined_server_needs_a_rule_for_the_spare_folder(string localRule, bool isRefused)
    {
        Write("usr.sbin.mysqld", "/usr/sbin/mysqld {\n  /var/lib/mysql/** rwk,\n}");
        Write("local/usr.sbin.mysqld", localRule);
        var database = new LocalDatabase("shop", s_server, "");

        var refusal = MySqlHostNeeds.AppArmorRule(database, Write("enforced", "/usr/sbin/mysqld (enforce)"), _folder);

        Assert.Equal(isRefused, refusal?.Text.Contains("/var/lib/mysql.mainstay/** rwk,", StringComparison.Ordinal) == true);
        Assert.Null(MySqlHostNeeds.AppArmorRule(database, Write("lenient", "/usr/sbin/mysqld (complain)"), _folder));
    }

    private string Write(string name, string text)
    {
        var path = Path.Join(_folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
