using System.Runtime.InteropServices;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]

namespace Mainstay.RemoteProtocol;

/// <summary>
/// The calls of GnuTLS that are needed. The framework's TLS has no pre-shared keys, and OpenSSL refuses the keys of 4096 bytes that
/// many clusters have. GnuTLS also follows the host's cryptographic policy, as Pacemaker does.
/// </summary>
internal static unsafe partial class GnuTls
{
    public const string Library = "libgnutls.so.30";

    public const uint Server = 1;
    public const uint Client = 2;
    public const uint NonBlocking = 8;
    public const uint NoTickets = 1024;
    public const int CertificateCredentials = 1;
    public const int KeyCredentials = 4;
    public const int RawKey = 0;
    public const int PemFormat = 1;
    public const int RequireCertificate = 2;
    public const int CloseWriting = 1;
    public const int Again = -28;

    [LibraryImport(Library, EntryPoint = "gnutls_init")]
    public static partial int Init(out nint session, uint flags);

    [LibraryImport(Library, EntryPoint = "gnutls_deinit")]
    public static partial void Deinit(nint session);

    [LibraryImport(Library, EntryPoint = "gnutls_priority_set_direct", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int SetPriorities(nint session, string priorities, nint errorPosition);

    [LibraryImport(Library, EntryPoint = "gnutls_set_default_priority")]
    public static partial int SetDefaultPriorities(nint session);

    [LibraryImport(Library, EntryPoint = "gnutls_set_default_priority_append", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int ExtendDefaultPriorities(nint session, string additions, nint errorPosition, uint flags);

    [LibraryImport(Library, EntryPoint = "gnutls_credentials_set")]
    public static partial int SetCredentials(nint session, int type, nint credentials);

    [LibraryImport(Library, EntryPoint = "gnutls_psk_allocate_client_credentials")]
    public static partial int AllocateClientKey(out nint credentials);

    [LibraryImport(Library, EntryPoint = "gnutls_psk_free_client_credentials")]
    public static partial void FreeClientKey(nint credentials);

    [LibraryImport(Library, EntryPoint = "gnutls_psk_set_client_credentials", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int SetClientKey(nint credentials, string identity, Datum* key, int format);

    [LibraryImport(Library, EntryPoint = "gnutls_psk_allocate_server_credentials")]
    public static partial int AllocateServerKey(out nint credentials);

    [LibraryImport(Library, EntryPoint = "gnutls_psk_free_server_credentials")]
    public static partial void FreeServerKey(nint credentials);

    [LibraryImport(Library, EntryPoint = "gnutls_psk_set_server_credentials_function")]
    public static partial void SetServerKeySource(nint credentials, delegate* unmanaged<nint, byte*, Datum*, int> source);

    [LibraryImport(Library, EntryPoint = "gnutls_certificate_allocate_credentials")]
    public static partial int AllocateCertificates(out nint credentials);

    [LibraryImport(Library, EntryPoint = "gnutls_certificate_free_credentials")]
    public static partial void FreeCertificates(nint credentials);

    [LibraryImport(Library, EntryPoint = "gnutls_certificate_set_x509_trust_file", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int LoadAuthority(nint credentials, string file, int format);

    [LibraryImport(Library, EntryPoint = "gnutls_certificate_set_x509_crl_file", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int LoadRevocations(nint credentials, string file, int format);

    [LibraryImport(Library, EntryPoint = "gnutls_certificate_set_x509_key_file", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int LoadIdentity(nint credentials, string certificateFile, string keyFile, int format);

    [LibraryImport(Library, EntryPoint = "gnutls_certificate_server_set_request")]
    public static partial void RequestCertificate(nint session, int request);

    [LibraryImport(Library, EntryPoint = "gnutls_session_set_verify_cert")]
    public static partial void VerifyCertificate(nint session, nint hostName, uint flags);

    [LibraryImport(Library, EntryPoint = "gnutls_transport_set_ptr")]
    public static partial void SetTransport(nint session, nint transport);

    [LibraryImport(Library, EntryPoint = "gnutls_transport_get_ptr")]
    public static partial nint GetTransport(nint session);

    [LibraryImport(Library, EntryPoint = "gnutls_transport_set_pull_function")]
    public static partial void SetReader(nint session, delegate* unmanaged<nint, byte*, nuint, nint> reader);

    [LibraryImport(Library, EntryPoint = "gnutls_transport_set_push_function")]
    public static partial void SetWriter(nint session, delegate* unmanaged<nint, byte*, nuint, nint> writer);

    [LibraryImport(Library, EntryPoint = "gnutls_transport_set_errno")]
    public static partial void SetTransportError(nint session, int errno);

    [LibraryImport(Library, EntryPoint = "gnutls_handshake_set_timeout")]
    public static partial void SetHandshakeTimeout(nint session, uint milliseconds);

    [LibraryImport(Library, EntryPoint = "gnutls_handshake")]
    public static partial int Handshake(nint session);

    [LibraryImport(Library, EntryPoint = "gnutls_record_send")]
    public static partial nint Send(nint session, byte* data, nuint length);

    [LibraryImport(Library, EntryPoint = "gnutls_record_recv")]
    public static partial nint Receive(nint session, byte* data, nuint length);

    [LibraryImport(Library, EntryPoint = "gnutls_bye")]
    public static partial int Bye(nint session, int how);

    [LibraryImport(Library, EntryPoint = "gnutls_error_is_fatal")]
    public static partial int IsFatal(int error);

    /// <summary>GnuTLS's text for an error code.</summary>
    public static string Describe(int error) => Marshal.PtrToStringUTF8(ErrorText(error))?.TrimEnd('.') ?? $"error {error}";

    [LibraryImport(Library, EntryPoint = "gnutls_strerror")]
    private static partial nint ErrorText(int error);

    /// <summary>A pointer to bytes, with their length.</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct Datum
    {
        public byte* Data;
        public uint Size;
    }
}
