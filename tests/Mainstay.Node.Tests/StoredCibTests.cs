using System.Security.Cryptography;
using System.Text;
using Mainstay.Hosts;

namespace Mainstay.Node.Tests;

/// <summary>Backups and the check for access control lists must not act on a copy that lags behind.</summary>
public sealed class StoredCibTests : IDisposable
{
    private const string Copy = "<cib epoch=\"2\">\n  <configuration/>\n</cib>\n";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-stored-");
    private readonly HostPaths _paths;

    public StoredCibTests()
    {
        _paths = HostPaths.Of(name => name == "MAINSTAY_STATE_DIR" ? _folder.FullName : null);
        Directory.CreateDirectory(_paths.CibDir);
        File.WriteAllText(Path.Combine(_paths.CibDir, "cib.xml"), Copy);
        WriteRevision(epoch: 2);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_current_copy_is_read() => Assert.Equal(Copy, Read());

    [Fact]
    public void A_newer_revision_is_read_instead_of_the_copy()
    {
        WriteRevision(epoch: 3);

        Assert.Equal(Compact(epoch: 3), Read());
    }

    [Fact]
    public void The_copy_stands_in_for_a_damaged_revision_and_no_earlier_revision_does()
    {
        WriteRevision(epoch: 1);
        File.AppendAllText(WriteRevision(epoch: 2), "rubbish");

        Assert.Equal(Copy, Read());
    }

    [Fact]
    public void A_leading_comment_does_not_make_an_old_copy_look_current()
    {
        const string Comment = "<!-- managed by Ansible -->";
        File.WriteAllText(Path.Combine(_paths.CibDir, "cib.xml"), Comment + Copy);
        WriteRevision(epoch: 3, Comment);

        Assert.Equal(Comment + Compact(epoch: 3), Read());
    }

    private static string Compact(int epoch) => $"<cib epoch=\"{epoch}\"><configuration/><status/></cib>";

    private string Read() => Encoding.UTF8.GetString(StoredCib.Read(_paths)!);

    private string WriteRevision(int epoch, string prefix = "")
    {
        var xml = prefix + Compact(epoch);
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(xml)));
        var path = Path.Combine(_paths.CibDir, $"revision-{epoch:00000000}.cib");
        File.WriteAllText(path, $"mainstay-cib 1 term=1 promised=1 version=0.{epoch}.0 length={xml.Length} sha256={digest}\n{xml}");
        return path;
    }
}
