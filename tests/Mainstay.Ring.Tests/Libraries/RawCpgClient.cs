using System.Net.Sockets;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Ring.Tests.Libraries;

/// <summary>Does what libcpg does with its socket and its files, and lets a test do what libcpg never would.</summary>
internal sealed class RawCpgClient : IDisposable
{
    private const int MessageEvent = 5;

    private readonly Socket _socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly SafeFileHandle[] _files;
    private readonly int _size;
    private int _writePosition;
    private int _readPosition;

    /// <summary>Connects, and joins the group "talk" under a process id.</summary>
    public RawCpgClient(LibraryRig rig, uint processId)
    {
        Connect(_socket, rig);
        _socket.Send(Fields(24, (0, uint.MaxValue), (8, 24), (16, 1 << 20)));
        rig.RunUntil(() => _socket.Available > 0);
        var answer = new byte[12328];
        Assert.Equal(answer.Length, _socket.Receive(answer));
        _files =
        [
            .. from offset in (int[])[40, 4136, 8232]
               from part in (string[])["-header", "-data"]
               let path = Encoding.UTF8.GetString(answer, offset, 4096).TrimEnd('\0') + part
               select File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite),
        ];
        _size = (int)RandomAccess.GetLength(_files[1]);

        var join = Fields(168, (16, 4), (152, processId));
        "talk"u8.CopyTo(join.AsSpan(24));
        Send(join);
        rig.RunUntil(() => _socket.Available > 0);
    }

    /// <summary>The header and the data of the requests, of the responses and of the events.</summary>
    public IReadOnlyList<SafeFileHandle> Files => _files;

    /// <summary>The payloads that <see cref="Dispatch"/> has read.</summary>
    public List<string> Messages { get; } = [];

    public static void Connect(Socket socket, LibraryRig rig) =>
        socket.Connect(new UnixDomainSocketEndPoint($"\0{rig.Context.Options.SocketPrefix}cpg".PadRight(108, '\0')));

    public void Multicast(params IReadOnlyList<string> texts)
    {
        foreach (var text in texts)
        {
            Write([.. Fields(40, (0, 2), (32, (uint)text.Length)), .. Encoding.ASCII.GetBytes(text)]);
        }

        Announce(texts.Count);
    }

    /// <summary>The bytes of requests that the server has not taken yet.</summary>
    public int CountUntaken()
    {
        var word = new byte[4];
        RandomAccess.Read(_files[0], word, 4);
        return (_writePosition - (4 * BitConverter.ToInt32(word)) + _size) % _size;
    }

    /// <summary>Makes a call that has a response.</summary>
    public void AskForLocalNode() => Send(Fields(16, (0, 4)));

    public void Send(byte[] request)
    {
        Write(request);
        Announce();
    }

    private void Write(byte[] request)
    {
        byte[] message =
            [.. Fields(8, (0, (uint)request.Length), (4, 0xA1A1A1A1)), .. request, .. new byte[-request.Length & 3]];
        var first = Math.Min(message.Length, _size - _writePosition);
        RandomAccess.Write(_files[1], message.AsSpan(0, first), _writePosition);
        RandomAccess.Write(_files[1], message.AsSpan(first), 0);
        _writePosition = (_writePosition + message.Length) % _size;
        RandomAccess.Write(_files[0], BitConverter.GetBytes(_writePosition / 4), 0);
    }

    /// <summary>Says that there are more requests. The server may have closed the socket.</summary>
    public void Announce(int count = 1) => _socket.Send(new byte[count], SocketFlags.None, out _);

    /// <summary>Reads one event for each byte on the socket. Returns the number of messages so far.</summary>
    public int Dispatch()
    {
        while (_socket.Available > 0 && _socket.Receive(new byte[1]) == 1)
        {
            var prefix = Take(8);
            Assert.Equal(0xA1A1A1A1, BitConverter.ToUInt32(prefix, 4));
            var length = BitConverter.ToInt32(prefix);
            var bytes = Take((length + 3) & ~3);
            RandomAccess.Write(_files[4], BitConverter.GetBytes(_readPosition / 4), 4);
            if (BitConverter.ToInt32(bytes) == MessageEvent)
            {
                Messages.Add(Encoding.ASCII.GetString(bytes, 184, length - 184));
            }
        }

        return Messages.Count;
    }

    public void Dispose()
    {
        _socket.Dispose();
        foreach (var file in _files) file.Dispose();
    }

    private static byte[] Fields(int size, params (int Offset, uint Value)[] fields)
    {
        var bytes = new byte[size];
        foreach (var (offset, value) in fields) BitConverter.TryWriteBytes(bytes.AsSpan(offset), value);
        return bytes;
    }

    private byte[] Take(int count)
    {
        var bytes = new byte[count];
        var first = Math.Min(count, _size - _readPosition);
        RandomAccess.Read(_files[5], bytes.AsSpan(0, first), _readPosition);
        RandomAccess.Read(_files[5], bytes.AsSpan(first), 0);
        _readPosition = (_readPosition + count) % _size;
        return bytes;
    }
}
