using System.Security.Cryptography;

namespace Mainstay.Hosts;

/// <summary>
/// The certificates of a quorum device or an arbiter. They stay in the reference's NSS databases, kept by NSS's own tools, so that
/// either's daemons and the scripts around them can use them (spec/qdevice-wire.md section 4).
/// </summary>
/// <param name="Folder">The database.</param>
/// <param name="Nickname">That of its own certificate.</param>
public sealed record NssDatabase(string Folder, string Nickname)
{
    private const string Authority = "QNet CA";
    private const string Months = "1200";

    /// <summary>Whether it has been made.</summary>
    public bool Exists => File.Exists(In("cert9.db")) || File.Exists(In("cert8.db"));

    /// <summary>Whether it has a certificate of its own.</summary>
    public bool HasOwn => CertUtil(["-L"]).Contains(Nickname, StringComparison.Ordinal);

    /// <summary>The certificate of the authority, as a file to hand out.</summary>
    public string AuthorityFile => In("qnetd-cacert.crt");

    /// <summary>That of a cluster node.</summary>
    public static NssDatabase OfClient(HostPaths paths) => new(paths.BesideConf("qdevice/net/nssdb"), "Cluster Cert");

    /// <summary>That of an arbiter.</summary>
    public static NssDatabase OfArbiter(HostPaths paths) => new(paths.BesideConf("qnetd/nssdb"), "QNetd Cert");

    /// <summary>A file in it.</summary>
    public string In(string name) => Path.Combine(Folder, name);

    /// <summary>Makes an arbiter's database: an authority, and a server certificate signed by it.</summary>
    public void CreateArbiter() => Create(made =>
    {
        // Left to itself, certutil takes the serial number from the clock: two certificates in one moment would get the same.
        string[] common = ["-S", "-v", Months, .. made.NewKey];
        made.CertUtil([.. common, "-m", "1", "-n", Authority, "-s", "CN=" + Authority, "-x", "-t", "CT,,", "-2"], "y\n0\ny\n");
        made.CertUtil([.. common, "-m", "2", "-n", Nickname, "-s", "CN=Qnetd Server", "-c", Authority, "-t", ",,"]);
        HostFile.Write(made.AuthorityFile, made.CertUtil(["-L", "-n", Authority, "-a"]), HostFile.Open);
    });

    /// <summary>Makes a node's database anew, with the authority that it trusts.</summary>
    public void CreateClient(byte[] authority) => Create(made =>
    {
        HostFile.Write(made.AuthorityFile, authority, HostFile.Open);
        made.CertUtil(["-A", "-n", Authority, "-t", "CT,c,c", "-i", made.AuthorityFile]);
    });

    /// <summary>Makes a key, and the request (DER) for its certificate.</summary>
    public byte[] Request(string cluster)
    {
        var subject = "CN=" + string.Concat(cluster.Select(c => ",=+<>#;\\\"".Contains(c, StringComparison.Ordinal) ? $"\\{c}" : $"{c}"));
        return Through([], (_, output) => CertUtil(["-R", "-s", subject, "-o", output, .. NewKey]));
    }

    /// <summary>The arbiter's certificate (DER) for a request.</summary>
    public byte[] Sign(byte[] request) => Through(request, (input, output) =>
        CertUtil(
            ["-C", "-c", Authority, "-v", Months, "-m", $"{RandomNumberGenerator.GetInt32(1 << 20, int.MaxValue)}", "-i", input, "-o",
                output]));

    /// <summary>Takes the signed certificate.</summary>
    public void Accept(byte[] certificate) => Through(certificate, (input, _) => CertUtil(["-A", "-n", Nickname, "-t", ",,", "-i", input]));

    /// <summary>Key and certificates as PKCS#12 with an empty password.</summary>
    public byte[] Export() => Through([], (_, output) =>
    {
        // pk12util opens a database for writing, and the arbiter's unit may only read it.
        RequireFolder();
        var copy = this with { Folder = Path.GetDirectoryName(output)! };
        foreach (var file in Directory.GetFiles(Folder, "*.db")) HostFile.Write(copy.In(Path.GetFileName(file)), HostFile.Read(file) ?? []);

        // The certificates are public. Encrypting them would add 600,000 rounds of hashing.
        copy.Run("pk12util", ["-o", output, "-n", Nickname, "-W", "", "-k", PasswordFile, "-C", "NONE"]);
    });

    /// <summary>Takes what another node has exported.</summary>
    public void Import(byte[] pkcs12) => Through(pkcs12, (input, _) => Run("pk12util", ["-i", input, "-W", "", "-k", PasswordFile]));

    /// <summary>The authority's certificate as PEM.</summary>
    public string ReadAuthority() => CertUtil(["-L", "-n", Authority, "-a"]);

    private string PasswordFile => In("pwdfile.txt");

    private string[] NewKey => ["-k", "rsa", "-g", "2048", "-z", In("noise.txt")];

    private static byte[] Through(byte[] content, Action<string, string> run)
    {
        var folder = Directory.CreateTempSubdirectory("mainstay-").FullName;
        try
        {
            HostFile.Write(folder + "/in", content);
            run(folder + "/in", folder + "/out");
            return HostFile.Read(folder + "/out") ?? [];
        }
        finally
        {
            HostFile.Delete(folder);
        }
    }

    // Beside the present one, which a failure leaves as it is.
    private void Create(Action<NssDatabase> fill)
    {
        var made = this with { Folder = Folder + ".new" };
        HostFile.Delete(made.Folder);
        try
        {
            HostFile.Write(made.PasswordFile, "");
            HostFile.Write(made.In("noise.txt"), RandomNumberGenerator.GetHexString(64));
            made.CertUtil(["-N", "--empty-password"]);
            fill(made);

            // It names the folder, and is made again where it is missing.
            HostFile.Delete(made.In("pkcs11.txt"));
            HostFile.Delete(Folder);
            HostFile.Move(made.Folder, Folder);
        }
        finally
        {
            HostFile.Delete(made.Folder);
        }
    }

    private string CertUtil(string[] arguments, string input = "") => Run("certutil", [.. arguments, "-f", PasswordFile], input);

    private string Run(string tool, string[] arguments, string input = "")
    {
        if (HostProgram.Find(tool) is null)
        {
            throw new HostException(Message.Of(
                "nss-tool-missing",
                $"'{tool:program}' is missing: install NSS's tools "
                + $"(Debian: libnss3-tools; Red Hat: nss-tools; SUSE: mozilla-nss-tools)"));
        }

        RequireFolder();
        return HostProgram.Run(tool, [.. arguments, "-d", Folder], input: input).OrFail($"{tool} {arguments[0]} in {Folder}");
    }

    private void RequireFolder()
    {
        if (Directory.Exists(Folder)) return;
        throw new HostException(Message.Of(
            "nss-database-missing",
            $"there are no certificates in {Folder:folder}: 'qdevice setup model net' creates them on an arbiter, "
            + $"and 'quorum device add' on a node"));
    }
}
