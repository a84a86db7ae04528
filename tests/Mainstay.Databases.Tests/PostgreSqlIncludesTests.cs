using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Tests;

public sealed class PostgreSqlIncludesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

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
