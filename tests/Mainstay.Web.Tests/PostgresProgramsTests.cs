using Mainstay.Web.Forms;

namespace Mainstay.Web.Tests;

public sealed class PostgresProgramsTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("mainstay-postgres-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void The_folders_of_all_distributions_are_found_and_the_newest_version_comes_first()
    {
        string[] folders =
            ["usr/pgsql-17/bin", "usr/lib/postgresql16/bin", "usr/lib/postgresql/15/bin", "usr/lib/postgresql/9.6/bin", "usr/bin"];
        foreach (var folder in folders)
        {
            File.WriteAllText(
                Path.Combine(Directory.CreateDirectory(Path.Combine(_root, folder)).FullName, "pg_ctl"), "");
        }

        // This version has only its client.
        Directory.CreateDirectory(Path.Combine(_root, "usr/lib/postgresql/18/bin"));

        Assert.Equal(folders, PostgresPrograms.Folders(_root).Select(folder => Path.GetRelativePath(_root, folder)));
    }

    [Fact]
    public void A_host_without_the_server_has_no_folder() => Assert.Empty(PostgresPrograms.Folders(_root));
}
