using System.Net.Security;
using System.Runtime.InteropServices;
using System.Text;
using Mainstay.Hosts;

namespace Mainstay.Node;

/// <summary>
/// Uses the host's OpenSSL to parse a cipher list such as <c>HIGH:!SHA1</c> (ciphers(1)). .NET accepts only numeric
/// suite ids.
/// </summary>
internal static unsafe class OpenSslCiphers
{
    private static readonly string[] s_libraries = ["libssl.so.3", "libssl.so.1.1"];

    /// <summary>
    /// Returns the list's cipher suites in order, including the TLS 1.3 suites, which such a list does not control.
    /// </summary>
    /// <exception cref="HostException">The list selects no cipher.</exception>
    public static List<TlsCipherSuite> Of(string list)
    {
        var library = Load();
        var serverMethod = (delegate* unmanaged<nint>)NativeLibrary.GetExport(library, "TLS_server_method");
        var create = (delegate* unmanaged<nint, nint>)NativeLibrary.GetExport(library, "SSL_CTX_new");
        var free = (delegate* unmanaged<nint, void>)NativeLibrary.GetExport(library, "SSL_CTX_free");
        var select = (delegate* unmanaged<nint, byte*, int>)NativeLibrary.GetExport(library, "SSL_CTX_set_cipher_list");
        var context = create(serverMethod());
        if (context == 0) throw new HostException("PCSD_SSL_CIPHERS cannot be read: OpenSSL does not start");
        try
        {
            fixed (byte* text = Encoding.UTF8.GetBytes(list + "\0"))
            {
                if (select(context, text) == 1) return Selected(library, context);
            }

            throw new HostException(
                $"PCSD_SSL_CIPHERS is '{list}', which selects no cipher: try it with 'openssl ciphers'");
        }
        finally
        {
            free(context);
        }
    }

    private static nint Load()
    {
        foreach (var name in s_libraries)
        {
            if (NativeLibrary.TryLoad(name, out var library)) return library;
        }

        throw new HostException($"PCSD_SSL_CIPHERS cannot be read: there is no {string.Join(" or ", s_libraries)}");
    }

    private static List<TlsCipherSuite> Selected(nint library, nint context)
    {
        var ciphersOf = (delegate* unmanaged<nint, nint>)NativeLibrary.GetExport(library, "SSL_CTX_get_ciphers");
        var count = (delegate* unmanaged<nint, int>)NativeLibrary.GetExport(library, "OPENSSL_sk_num");
        var item = (delegate* unmanaged<nint, int, nint>)NativeLibrary.GetExport(library, "OPENSSL_sk_value");
        var idOf = (delegate* unmanaged<nint, ushort>)NativeLibrary.GetExport(library, "SSL_CIPHER_get_protocol_id");
        var ciphers = ciphersOf(context);
        var suites = new List<TlsCipherSuite>();
        for (var index = 0; index < count(ciphers); index++) suites.Add((TlsCipherSuite)idOf(item(ciphers, index)));
        return suites;
    }
}
