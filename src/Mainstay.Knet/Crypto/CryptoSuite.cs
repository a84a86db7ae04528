using System.Security.Cryptography;
using Mainstay.Knet.Links;

namespace Mainstay.Knet.Crypto;

/// <summary>
/// Implements one crypto configuration (spec/knet-wire.md section 2). A datagram holds the salt, the padded packet
/// encrypted with AES-CBC, and an HMAC over both. Nothing is allocated per packet.
/// </summary>
internal sealed class CryptoSuite : IDisposable
{
    private readonly IncrementalHash _hash;
    private readonly ChainedCipher? _cipher;
    private readonly byte[] _code = new byte[64];
    private readonly byte[] _received = new byte[KnetLimits.DatagramSizeMax];

    public CryptoSuite(CryptoSettings settings)
    {
        Settings = settings;
        Overhead = new ProtectionOverhead(settings.Cipher != CryptoCipher.None, (int)settings.Hash);
        _hash = IncrementalHash.CreateHMAC(NameOf(settings.Hash), settings.Key.Span);
        if (settings.Cipher != CryptoCipher.None) _cipher = new ChainedCipher(settings.Key[..(int)settings.Cipher].ToArray());
    }

    public CryptoSettings Settings { get; }

    public ProtectionOverhead Overhead { get; }

    /// <summary>The buffer offset at which <see cref="Protect"/> expects the packet, after any salt.</summary>
    public int PacketOffset => _cipher is null ? 0 : ProtectionOverhead.SaltSize;

    /// <summary>Encrypts a packet in place, if there is a cipher, and appends its HMAC.</summary>
    /// <param name="datagram">
    /// Holds the packet at <see cref="PacketOffset"/> and receives the datagram. With a cipher, it must start with 16
    /// unpredictable salt bytes. It must be <see cref="KnetLimits.ProtectionSizeMax"/> bytes longer than the packet.
    /// </param>
    /// <param name="size">Size of the packet.</param>
    /// <returns>Size of the datagram.</returns>
    public int Protect(byte[] datagram, int size)
    {
        var length = size;
        if (_cipher is not null)
        {
            var padding = ChainedCipher.BlockSize - (size % ChainedCipher.BlockSize);
            datagram.AsSpan(PacketOffset + size, padding).Fill((byte)padding);
            _cipher.Encrypt(datagram, size + padding);
            length = PacketOffset + size + padding;
        }

        _hash.AppendData(datagram, 0, length);
        return length + _hash.GetHashAndReset(datagram.AsSpan(length));
    }

    /// <summary>Authenticates and decrypts a datagram.</summary>
    /// <param name="datagram">As received; unchanged.</param>
    /// <param name="packet">Receives the packet; as long as the largest datagram.</param>
    /// <param name="size">Size of the packet.</param>
    /// <returns>Whether it is authentic.</returns>
    public bool TryOpen(ReadOnlySpan<byte> datagram, byte[] packet, out int size)
    {
        size = 0;
        var length = datagram.Length - Overhead.HashSize;
        if (length <= 0 || datagram.Length > _received.Length) return false;
        _hash.AppendData(datagram[..length]);
        var codeSize = _hash.GetHashAndReset(_code);
        if (!CryptographicOperations.FixedTimeEquals(_code.AsSpan(0, codeSize), datagram[length..])) return false;
        if (_cipher is null)
        {
            datagram[..length].CopyTo(packet);
            size = length;
            return true;
        }

        var encrypted = length - ProtectionOverhead.SaltSize;
        if (encrypted <= 0 || encrypted % ChainedCipher.BlockSize != 0) return false;
        datagram.Slice(ProtectionOverhead.SaltSize, encrypted).CopyTo(_received);
        _cipher.Decrypt(_received, 0, encrypted, datagram[..ProtectionOverhead.SaltSize], packet);
        return TryRemovePadding(packet, encrypted, out size);
    }

    public void Dispose()
    {
        _hash.Dispose();
        _cipher?.Dispose();
    }

    private static bool TryRemovePadding(ReadOnlySpan<byte> packet, int padded, out int size)
    {
        var padding = packet[padded - 1];
        size = padded - padding;
        return padding is > 0 and <= ChainedCipher.BlockSize
            && packet[size..padded].IndexOfAnyExcept(padding) < 0;
    }

    private static HashAlgorithmName NameOf(CryptoHash hash) => hash switch
    {
        CryptoHash.Md5 => HashAlgorithmName.MD5,
        CryptoHash.Sha1 => HashAlgorithmName.SHA1,
        CryptoHash.Sha256 => HashAlgorithmName.SHA256,
        CryptoHash.Sha384 => HashAlgorithmName.SHA384,
        CryptoHash.Sha512 => HashAlgorithmName.SHA512,
        _ => throw new ArgumentOutOfRangeException(nameof(hash), hash, "without a hash nothing is protected"),
    };
}
