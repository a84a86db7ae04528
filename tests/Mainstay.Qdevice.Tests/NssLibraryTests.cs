using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Hosts;
using Mainstay.Testing;

namespace Mainstay.Qdevice.Tests;

public sealed class NssLibraryTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    [Suite(Suite.Host)]
    public void Both_ends_get_their_keys_without_the_slow_export()
    {
        Assert.SkipWhen(HostProgram.Find("certutil") is null, "NSS's tools are not installed.");
        var arbiter = new NssDatabase(Path.Combine(_folder.FullName, "arbiter"), "QNetd Cert");
        var node = new NssDatabase(Path.Combine(_folder.FullName, "node"), "Cluster Cert");
        arbiter.CreateArbiter();
        node.CreateClient(File.ReadAllBytes(arbiter.AuthorityFile));
        Assert.Null(NssLibrary.TryReadOwn(node));
        node.Accept(arbiter.Sign(node.Request("c")));

        AssertHasKey(arbiter, "CN=Qnetd Server");
        AssertHasKey(node, "CN=c");

        // An export copies every such file, and fails at this one.
        File.CreateSymbolicLink(node.In("loop.db"), "loop.db");
        Assert.ThrowsAny<Exception>(node.Export);
        Assert.NotNull(QnetIdentity.Load(node, needsOwn: true));
    }

    [Fact]
    public void A_missing_database_is_left_to_the_tools_which_explain_it() =>
        Assert.Null(NssLibrary.TryReadOwn(new NssDatabase(_folder.FullName, "Cluster Cert")));

    private static void AssertHasKey(NssDatabase database, string subject)
    {
        using var own = NssLibrary.TryReadOwn(database);
        Assert.NotNull(own);
        Assert.Equal(subject, own.Subject);
        using var privateKey = own.GetRSAPrivateKey()!;
        using var publicKey = own.GetRSAPublicKey()!;
        byte[] data = [1, 2, 3];
        var signature = privateKey.SignData(data, HashAlgorithmName.SHA256, RSASignaturePadding.Pss);
        Assert.True(publicKey.VerifyData(data, signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pss));
    }
}
