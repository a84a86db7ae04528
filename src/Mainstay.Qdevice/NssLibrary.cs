using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Hosts;

namespace Mainstay.Qdevice;

/// <summary>
/// Reads a certificate and its key with NSS's library. An export with pk12util costs millions of rounds of hashing, which
/// keep a slow or busy host from voting for a minute.
/// </summary>
internal static unsafe partial class NssLibrary
{
    private const string Library = "libnss3.so";
    private const uint ReadOnly = 0x1;
    private const uint NoModuleDatabase = 0x4;
    private const uint NoRootCertificates = 0x10;
    private const int Aes256Cbc = 188;

    // NSS hands a key out only in encrypted form. That form never leaves this process, so it needs no strength.
    private const int Iterations = 1000;

    // A process has one set of open databases.
    private static readonly Lock s_gate = new();

    /// <summary>Returns null if the library cannot deliver the key, for example because it has a password or is no RSA key.</summary>
    public static X509Certificate2? TryReadOwn(NssDatabase database)
    {
        try
        {
            lock (s_gate) return ReadOwn(database);
        }
        catch (Exception error) when (error is DllNotFoundException or EntryPointNotFoundException or CryptographicException)
        {
            return null;
        }
    }

    private static X509Certificate2 ReadOwn(NssDatabase database)
    {
        const uint Flags = ReadOnly | NoModuleDatabase | NoRootCertificates;
        using var context = new Owned(Open(database.Folder, "", "", "", parameters: 0, Flags), opened => _ = Close(opened));
        using var found = new Owned(FindCertificate(database.Nickname, prompt: 0), DestroyCertificate);
        if (GetEncoding(found.Address, out var encoding) != 0) throw new CryptographicException("NSS cannot encode the certificate");
        using var certificate = X509CertificateLoader.LoadCertificate(encoding.Bytes);
        using var key = RSA.Create();
        var password = RandomNumberGenerator.GetBytes(32);
        key.ImportEncryptedPkcs8PrivateKey(password, ExportKey(found.Address, password), out _);
        return certificate.CopyWithPrivateKey(key);
    }

    private static byte[] ExportKey(nint certificate, byte[] password)
    {
        fixed (byte* bytes = password)
        {
            var item = new Item { Data = bytes, Length = password.Length };
            using var key = new Owned(
                EncryptKey(slot: 0, Aes256Cbc, in item, certificate, Iterations, prompt: 0), made => DestroyKey(made, freesAll: 1));
            var template = GetKeyTemplate(argument: 0, isEncoding: 1);
            using var encoded = new Owned(Encode(arena: 0, target: 0, key.Address, template), made => FreeItem(made, freesAll: 1));
            return ((Item*)encoded.Address)->Bytes.ToArray();
        }
    }

    [LibraryImport(Library, EntryPoint = "NSS_InitContext", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Open(string folder, string certPrefix, string keyPrefix, string modules, nint parameters, uint flags);

    [LibraryImport(Library, EntryPoint = "NSS_ShutdownContext")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Close(nint context);

    [LibraryImport(Library, EntryPoint = "PK11_FindCertFromNickname", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint FindCertificate(string nickname, nint prompt);

    [LibraryImport(Library, EntryPoint = "CERT_GetCertificateDer")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetEncoding(nint certificate, out Item encoding);

    [LibraryImport(Library, EntryPoint = "CERT_DestroyCertificate")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial void DestroyCertificate(nint certificate);

    [LibraryImport(Library, EntryPoint = "PK11_ExportEncryptedPrivateKeyInfo")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint EncryptKey(nint slot, int cipher, in Item password, nint certificate, int iterations, nint prompt);

    [LibraryImport(Library, EntryPoint = "SECKEY_DestroyEncryptedPrivateKeyInfo")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial void DestroyKey(nint key, int freesAll);

    [LibraryImport(Library, EntryPoint = "NSS_Get_SECKEY_EncryptedPrivateKeyInfoTemplate")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint GetKeyTemplate(nint argument, int isEncoding);

    [LibraryImport(Library, EntryPoint = "SEC_ASN1EncodeItem")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Encode(nint arena, nint target, nint source, nint template);

    [LibraryImport(Library, EntryPoint = "SECITEM_FreeItem")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial void FreeItem(nint item, int freesAll);

    /// <summary><c>SECItem</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Item
    {
        public int Type;
        public byte* Data;
        public int Length;

        public readonly ReadOnlySpan<byte> Bytes => new(Data, Length);
    }

    /// <summary>An object that NSS has returned. A null pointer means that the call has failed.</summary>
    private sealed class Owned(nint address, Action<nint> free) : IDisposable
    {
        public nint Address { get; } = address != 0 ? address : throw new CryptographicException("a call of NSS has failed");

        public void Dispose() => free(Address);
    }
}
