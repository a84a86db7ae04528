using System.Globalization;

namespace Mainstay.RemoteProtocol;

/// <summary>The files that replace the pre-shared key, all in PEM format.</summary>
/// <param name="Authority">The authority that has signed the certificates of all nodes.</param>
/// <param name="Certificate">This host's certificate.</param>
/// <param name="Key">This host's private key.</param>
/// <param name="Revocations">The list of revoked certificates; null for none.</param>
public sealed record CertificateFiles(string Authority, string Certificate, string Key, string? Revocations);

/// <summary>How both ends find and trust each other. The variables are Pacemaker's (spec/remote.md sections 1 and 2).</summary>
public sealed record RemoteSettings
{
    /// <summary>The port that a daemon listens on unless it is told otherwise.</summary>
    public const int DefaultPort = 3121;

    /// <summary>The place of the key unless another is set.</summary>
    public const string DefaultKeyFile = "/etc/pacemaker/authkey";

    /// <summary>The largest pre-shared key that TLS supports.</summary>
    private const int KeySizeMax = 65_535;

    /// <summary>The file whose bytes are the pre-shared key.</summary>
    public string KeyFile { get; init; } = DefaultKeyFile;

    /// <summary>The certificates, if they are used instead of the key.</summary>
    public CertificateFiles? Certificates { get; init; }

    /// <summary>The priority string of GnuTLS, without the key exchanges. Null selects the host's default.</summary>
    public string? Priorities { get; init; }

    /// <summary>The port as <c>PCMK_remote_port</c> gives it; null if that is not set.</summary>
    public string? Port { get; init; }

    /// <summary>Reads the settings from variables.</summary>
    public static RemoteSettings Read(Func<string, string?> environment)
    {
        string? Value(string name) => environment(name) is { Length: > 0 } value ? value : null;

        var certificates = (Value("PCMK_ca_file"), Value("PCMK_cert_file"), Value("PCMK_key_file")) is ({ } authority, { } own, { } key)
            ? new CertificateFiles(authority, own, key, Value("PCMK_crl_file"))
            : null;
        return new RemoteSettings
        {
            KeyFile = Value("PCMK_authkey_location") ?? DefaultKeyFile,
            Certificates = certificates,
            Priorities = Value("PCMK_tls_priorities"),
            Port = Value("PCMK_remote_port"),
        };
    }

    /// <summary>The port to use: the given one, else that of the settings, else the default.</summary>
    /// <exception cref="RemoteRefusedException">The text is not a port number.</exception>
    public int ResolvePort(string? given)
    {
        if ((given ?? Port) is not { } text) return DefaultPort;
        if (ushort.TryParse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port > 0) return port;
        throw new RemoteRefusedException($"'{text}' is no port: give a number from 1 to 65535");
    }

    /// <summary>Reads the key. Every byte of the file counts, so nothing is decoded or trimmed.</summary>
    /// <exception cref="RemoteRefusedException">The file is missing, empty or too large.</exception>
    public byte[] ReadKey()
    {
        var key = new byte[KeySizeMax + 1];
        int size;
        try
        {
            using var file = File.OpenRead(KeyFile);
            size = file.ReadAtLeast(key, key.Length, throwOnEndOfStream: false);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new RemoteRefusedException($"the key {KeyFile} does not exist: copy it from a member of the cluster", error);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new RemoteRefusedException($"the key {KeyFile} cannot be read: {error.Message}", error);
        }

        if (size is > 0 and <= KeySizeMax) return key[..size];
        throw new RemoteRefusedException($"the key {KeyFile} must have from 1 to {KeySizeMax} bytes");
    }
}
