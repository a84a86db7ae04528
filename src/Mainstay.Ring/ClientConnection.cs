using System.Buffers.Binary;
using Mainstay.Ring.Client;
using Mainstay.Totem;

namespace Mainstay.Ring;

/// <summary>A local client with its descriptor, unread requests and unsent events. Both buffers are bounded.</summary>
internal sealed unsafe class ClientConnection : IDisposable
{
    /// <summary>Unsent bytes beyond which a client is dropped: it does not read its events.</summary>
    public const int UnsentSizeMax = 64 * 1024 * 1024;

    /// <summary>
    /// The number of unsent bytes above which a client's requests wait. Without this, a client that sends requests
    /// faster than it reads the results would be dropped.
    /// </summary>
    public const int UnsentSizeBusy = 4 * 1024 * 1024;

    /// <summary>
    /// A message of at least this size is passed directly to the kernel instead of being copied into a batch.
    /// </summary>
    private const int LargeMessageMin = 32 * 1024;

    private const int InputSizeMax = 256 * 1024;
    private const int MessageHeaderSize = RingProtocol.HeaderSize + 8;

    private readonly MappedBuffer _input = new(RingProtocol.RequestSizeMax + RingProtocol.SizeFieldSize);
    private readonly UnsentBytes _unsent;

    // Only this much of the buffer is used, so that a quiet client costs one page.
    private int _inputLimit = 4096;
    private int _inputSize;
    private bool _isInputShort;
    private int _inputUsed;
    private string? _processName;

    public ClientConnection(int number, int descriptor, uint processId, uint userId, Instant greetsUntil, ChunkPool pool)
    {
        _unsent = new UnsentBytes(pool);
        Number = number;
        Descriptor = descriptor;
        ProcessId = processId;
        UserId = userId;
        GreetsUntil = greetsUntil;
    }

    /// <summary>The daemon's number of the client; never reused.</summary>
    public int Number { get; }

    public int Descriptor { get; }

    public uint ProcessId { get; }

    public uint UserId { get; }

    /// <summary>Whether the client has completed the handshake.</summary>
    public bool IsGreeted { get; set; }

    /// <summary>The deadline for the handshake.</summary>
    public Instant GreetsUntil { get; }

    /// <summary>Whether the oldest request cannot be served yet. No more input is read meanwhile.</summary>
    public bool IsStalled { get; set; }

    /// <summary>Whether the client is stalled because it had too much unread output at its last turn.</summary>
    public bool IsHeldBack { get; private set; }

    /// <summary>Whether the client has too much unread output for more requests to be served.</summary>
    public bool IsBehind => _unsent.Count > UnsentSizeBusy;

    /// <summary>Whether the client was told that it is stalled.</summary>
    public bool IsToldStalled { get; set; }

    /// <summary>How often it was stalled.</summary>
    public ulong Stalls { get; set; }

    /// <summary>The number of requests served.</summary>
    public ulong Requests { get; private set; }

    /// <summary>Answers to requests.</summary>
    public ulong Responses { get; set; }

    /// <summary>Events sent.</summary>
    public ulong Dispatched { get; set; }

    /// <summary>Whether it joined a group.</summary>
    public bool IsInGroup { get; set; }

    /// <summary>Number of the shutdown request that waits for its decision, 0 for none.</summary>
    public uint ShutdownRequest { get; set; }

    /// <summary>Number of the device registration that waits until all nodes know it, 0 for none.</summary>
    public uint DeviceRequest { get; set; }

    /// <summary>Name of the client's program as the kernel knows it.</summary>
    public string ProcessName => _processName ??= ClientStatistics.NameOf(ProcessId);

    /// <summary>
    /// The client's statistics. One connection carries all services, so it counts as cpg if it has joined a group, and
    /// otherwise as cmap.
    /// </summary>
    public ClientStatistics Statistics => new(IsInGroup ? 2 : 0, ProcessId, $"{Number}")
    {
        ProcessName = ProcessName,
        Requests = Requests,
        Responses = Responses,
        Dispatched = Dispatched,
        IsStalled = IsStalled,
        Stalls = Stalls,
        Queued = (uint)UnsentSize,
    };

    /// <summary>Bytes that wait to be sent.</summary>
    public int UnsentSize => _unsent.Count;

    /// <summary>Why it is to be closed, or <see langword="null"/>.</summary>
    public string? CloseReason { get; set; }

    /// <summary>Number of the join request that waits for its delivery, 0 for none.</summary>
    public uint JoinRequest { get; set; }

    /// <summary>Number of the leave request that waits for its delivery, 0 for none.</summary>
    public uint LeaveRequest { get; set; }

    public bool WantsToSend => _unsent.Count > 0;

    public bool WantsToRead => !IsStalled && CloseReason is null;

    /// <summary>Reads the available input. Returns false if the client has disconnected.</summary>
    public bool Receive()
    {
        if (_inputUsed > 0)
        {
            _input.Span[_inputUsed.._inputSize].CopyTo(_input.Span);
            _inputSize -= _inputUsed;
            _inputUsed = 0;
        }

        if (_inputSize == _inputLimit)
        {
            _inputLimit = Math.Min(_inputLimit * 2, _input.Length);
        }
        else if (_isInputShort && _inputLimit < InputSizeMax)
        {
            // A busy client gets a larger buffer, which saves system calls.
            _inputLimit *= 4;
        }

        // Only a stalled client can fill the largest buffer, and a stalled client is read only after it has hung up.
        if (_inputSize == _inputLimit) return false;

        nint count;
        fixed (byte* target = _input.Span[_inputSize..])
        {
            count = Native.ReceiveFrom(Descriptor, target, (nuint)(_inputLimit - _inputSize), Native.MessageDontWait, null, null);
        }

        if (count > 0)
        {
            _inputSize += (int)count;
            _isInputShort = _inputSize == _inputLimit;
            return true;
        }

        return count < 0 && Native.LastError is Native.ErrorWouldBlock or Native.ErrorInterrupted;
    }

    /// <summary>The oldest complete request; false when there is none or the input is unreadable (then there is a close reason).</summary>
    public bool TryPeek(out FrameKind kind, out uint request, out ReadOnlySpan<byte> body)
    {
        kind = default;
        request = 0;
        body = default;
        var input = _input.Span[_inputUsed.._inputSize];
        if (input.Length < RingProtocol.HeaderSize) return false;
        var size = BinaryPrimitives.ReadUInt32LittleEndian(input);
        if (size is < RingProtocol.HeaderSize - RingProtocol.SizeFieldSize or > RingProtocol.RequestSizeMax)
        {
            CloseReason ??= $"a frame of {size} bytes is not accepted";
            return false;
        }

        if (input.Length < (int)size + RingProtocol.SizeFieldSize) return false;
        kind = (FrameKind)input[RingProtocol.SizeFieldSize];
        request = BinaryPrimitives.ReadUInt32LittleEndian(input[(RingProtocol.SizeFieldSize + 1)..]);
        body = input[RingProtocol.HeaderSize..((int)size + RingProtocol.SizeFieldSize)];
        return true;
    }

    /// <summary>
    /// Stalls a client that is behind, and releases it once it has caught up. Returns whether it is held back.
    /// </summary>
    public bool HoldBackIfBehind()
    {
        if (IsBehind) IsStalled = true;
        else if (IsHeldBack) IsStalled = false;
        return IsHeldBack = IsBehind;
    }

    /// <summary>Removes the oldest request from the input.</summary>
    public void Consume()
    {
        Requests++;
        _inputUsed += (int)BinaryPrimitives.ReadUInt32LittleEndian(_input.Span[_inputUsed..]) + RingProtocol.SizeFieldSize;
    }

    /// <summary>Queues bytes to send. Marks the client for closing if it has too much unread output.</summary>
    public void Send(ReadOnlySpan<byte> bytes)
    {
        if (HasRoomFor(bytes.Length)) _unsent.Append(bytes);
    }

    /// <summary>
    /// Sends a message event. A large message is sent at once, as far as the kernel accepts it. Other messages wait for
    /// the next flush.
    /// </summary>
    public void SendMessage(uint node, uint process, ReadOnlySpan<byte> payload)
    {
        if (!HasRoomFor(MessageHeaderSize + payload.Length)) return;
        Span<byte> header = stackalloc byte[MessageHeaderSize];
        BinaryPrimitives.WriteInt32LittleEndian(header, MessageHeaderSize - RingProtocol.SizeFieldSize + payload.Length);
        header[RingProtocol.SizeFieldSize] = (byte)FrameKind.Message;
        header[(RingProtocol.SizeFieldSize + 1)..].Clear();
        BinaryPrimitives.WriteUInt32LittleEndian(header[RingProtocol.HeaderSize..], node);
        BinaryPrimitives.WriteUInt32LittleEndian(header[(RingProtocol.HeaderSize + 4)..], process);
        if (payload.Length >= LargeMessageMin && (!WantsToSend || Flush()) && !WantsToSend)
        {
            var sent = SendNow(header, payload);
            _unsent.Append(sent < MessageHeaderSize ? header[sent..] : default);
            _unsent.Append(payload[Math.Max(0, sent - MessageHeaderSize)..]);
            return;
        }

        _unsent.Append(header);
        _unsent.Append(payload);
    }

    /// <summary>Sends as much as the kernel accepts. Returns false if the client has disconnected.</summary>
    public bool Flush()
    {
        while (WantsToSend)
        {
            nint count;
            var first = _unsent.First;
            fixed (byte* source = first)
            {
                count = Native.SendTo(
                    Descriptor, source, (nuint)first.Length, Native.MessageDontWait | Native.MessageNoSignal, null, 0);
            }

            if (count < 0) return Native.LastError is Native.ErrorWouldBlock or Native.ErrorInterrupted;
            _unsent.Consume((int)count);
        }

        return true;
    }

    public void Dispose()
    {
        _unsent.Clear();
        _input.Dispose();
        _ = Native.Close(Descriptor);
    }

    private bool HasRoomFor(int size)
    {
        if (CloseReason is null && _unsent.Count + size > UnsentSizeMax) CloseReason = "it does not read its events fast enough";
        return CloseReason is null;
    }

    /// <summary>Sends two pieces without copying them; returns how many bytes of both the kernel took.</summary>
    private int SendNow(ReadOnlySpan<byte> first, ReadOnlySpan<byte> second)
    {
        fixed (byte* firstBytes = first)
        fixed (byte* secondBytes = second)
        {
            var vectors = stackalloc IoVector[2];
            vectors[0] = new IoVector { Base = firstBytes, Length = (nuint)first.Length };
            vectors[1] = new IoVector { Base = secondBytes, Length = (nuint)second.Length };
            var header = new MessageHeader { Vectors = vectors, VectorCount = 2 };
            var sent = Native.SendMessage(Descriptor, &header, Native.MessageDontWait | Native.MessageNoSignal);

            // If the client has disconnected, the next flush detects it.
            return (int)Math.Max(0, sent);
        }
    }
}
