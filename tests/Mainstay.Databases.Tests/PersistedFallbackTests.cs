using System.Text;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;
using Mainstay.Databases.Servers.MySql;
using Mainstay.Testing;

namespace Mainstay.Databases.Tests;

[Suite(Suite.Host)]
public sealed class PersistedFallbackTests : IDisposable
{
    private const string Good = """{"Version":2,"mysql_dynamic_variables":{"time_zone":{"Value":"+02:00","Metadata":{"User":"root"}}}}""";
    private const string Bad = """{"Version":2,"mysql_static_variables":{"innodb_data_file_path":{"Value":"x","Metadata":{}}}}""";

    private readonly string _data = Directory.CreateTempSubdirectory("mainstay-persisted-").FullName;
    private readonly PersistedFallback _fallback;

    public PersistedFallbackTests()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        var server = new ServerInstallation(DatabaseEngine.MySQL, "/p", _data, "root", 3306, "/s");
        _fallback = new PersistedFallback(new LocalDatabase("shop", server, password: ""));
    }

    private string Persisted
    {
        get => File.ReadAllText(Path.Join(_data, PersistedFallback.ServersFile));
        set => File.WriteAllText(Path.Join(_data, PersistedFallback.ServersFile), value);
    }

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public void Failing_starts_take_turns_and_a_release_leaves_the_file_of_the_administrator()
    {
        Persisted = Good;
        _fallback.Prove(_fallback.WriteTime);
        Persisted = Bad;

        Assert.Equal([Bad, Good, Bad, Good], [Start(), Start(), Start(), Start()]);

        _fallback.Forget();
        Assert.Equal(Bad, Persisted);
        Assert.Single(Directory.GetFiles(_data));
    }

    [Fact]
    public void Without_a_proven_file_the_server_keeps_its_own()
    {
        Persisted = Bad;

        Assert.Equal([Bad, Bad], [Start(), Start()]);
    }

    [Fact]
    public void A_crash_after_a_good_start_changes_nothing()
    {
        _fallback.Prove(_fallback.WriteTime);
        Persisted = Good;
        Start();
        _fallback.EndAttempt();

        Assert.Equal(Good, Start());
    }

    [Fact]
    public void A_value_that_would_override_the_keeper_is_gone_before_the_start()
    {
        Persisted = Good.Replace("\"time_zone\"", "\"server_id\":{\"Value\":\"5\"},\"time_zone\"", StringComparison.Ordinal);

        var values = PersistedFallback.ValuesIn(Encoding.UTF8.GetBytes(Start()));

        Assert.Equal(KeyValuePair.Create("time_zone", "+02:00"), Assert.Single(values));
    }

    private string Start()
    {
        _fallback.PrepareStart();
        return Persisted;
    }
}
