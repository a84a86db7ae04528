using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Storage;

namespace Mainstay.Databases.Tests;

public sealed class MySqlFilesTests
{
    private static readonly ServerInstallation s_server = new(DatabaseEngine.MySQL, "/p", "/data", "mysql", 3306, "/s");

    [Theory]
    [InlineData("--innodb_data_home_dir=/data/ --innodb-undo-directory=./ --relay-log=relay --log-bin", "")]
    [InlineData("--innodb_undo_directory=/a --loose-innodb-undo-directory=/b", "/b")]
    [InlineData("--innodb-log-group-home-dir=redo --aria_log_dir_path=../aria", "/data/redo /aria")]
    [InlineData("--innodb-doublewrite-dir=double", "/data/#double")]
    [InlineData("--log-bin=/logs/bin --relay-log=/relay/r.log --relay-log-index=/index/r", "/logs /relay /index")]
    public void The_settings_name_the_folders_outside_the_data(string options, string folders) =>
        Assert.Equal(folders, string.Join(' ', new MySqlFiles(s_server, options.Split(' ')).Parts().Select(part => part.Folder)));

    [Fact]
    public void A_log_leaves_other_files_of_its_folder_alone()
    {
        var folder = Directory.CreateTempSubdirectory("mainstay-logs-");
        string[] own = ["db.000001", "db.000001.idx", "db.index"];
        foreach (var name in own.Concat(["db.err", "db.slow.log", "db2.000001"])) File.WriteAllText($"{folder}/{name}", "");

        var entries = Assert.Single(new MySqlFiles(s_server with { BinaryLog = $"{folder}/db" }, []).Parts()).Entries();

        folder.Delete(recursive: true);
        Assert.Equal(own, entries.Select(Path.GetFileName));
    }
}
