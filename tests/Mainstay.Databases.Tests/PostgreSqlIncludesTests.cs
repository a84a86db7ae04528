using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Tests;

public sealed class PostgreSqlIncludesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Access_rules_include_other_rules_and_lists_of_names()
    {
        File.WriteAllText($"{_folder}/pg_hba.conf", "include \"more rules\"\n# host all @off all md5\nhost shop,@bases @admins all md5\n");
        foreach (var name in new[] { "more rules", "off", "bases", "admins" }) File.WriteAllText($"{_folder}/{name}", "");

        var files = PostgreSqlIncludes.OfRules($"{_folder}/pg_hba.conf", path => File.Exists(path) ? File.ReadAllText(path) : null);

        Assert.Equal(["pg_hba.conf", "more rules", "bases", "admins"], files.Select(Path.GetFileName));
    }

    [Fact]
    public void A_file_without_settings_is_included_too()
    {
        Directory.CreateDirectory($"{_folder}/conf.d");
        File.WriteAllText($"{_folder}/main.conf", "include_dir = 'conf.d'\n#include 'off.conf'\ninclude_if_exists 'absent.conf'\n");
        File.WriteAllText($"{_folder}/conf.d/a.conf", "INCLUDE '../empty'\r\ninclude '../main.conf'\r\n");
        File.WriteAllText($"{_folder}/off.conf", "");
        File.WriteAllText($"{_folder}/empty", "");

        var files = PostgreSqlIncludes.Of($"{_folder}/main.conf", path => File.Exists(path) ? File.ReadAllText(path) : null);

        Assert.Equal(["main.conf", "conf.d/a.conf", "empty"], files.Select(path => Path.GetRelativePath(_folder, path)));
    }
}
