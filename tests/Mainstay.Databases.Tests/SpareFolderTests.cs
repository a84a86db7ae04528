using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Local;

namespace Mainstay.Databases.Tests;

/// <summary>A rebuild deletes files in the spare folder, so nothing else may lie there.</summary>
public sealed class SpareFolderTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("mainstay-spare-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData(null, "data.mainstay")]
    [InlineData("home", "home/mainstay-shop")]
    public void Each_database_has_a_folder_of_its_own(string? spare, string expected)
    {
        var database = Database("data", spare);

        database.CheckSpareFolder();

        Assert.Equal(Path.Join(_root, expected), database.SpareFolder);
    }

    [Theory]
    [InlineData("data", "data")]
    [InlineData("data", "link")]
    [InlineData("home/mainstay-shop/previous", "home")]
    public void A_folder_that_overlaps_the_data_is_refused(string data, string spare)
    {
        File.CreateSymbolicLink(Path.Join(_root, "link"), Directory.CreateDirectory(Path.Join(_root, data)).FullName);

        Assert.Equal("database-spare-in-data", Assert.Throws<KeeperException>(Database(data, spare).CheckSpareFolder).Reason.Code);
    }

    private LocalDatabase Database(string data, string? spare)
    {
        var server = new ServerInstallation(DatabaseEngine.MariaDB, "/p", Path.Join(_root, data), "mysql", 3306, "/s")
        {
            SpareFolder = spare is null ? null : Path.Join(_root, spare),
        };
        return new LocalDatabase("shop", server, password: "");
    }
}
