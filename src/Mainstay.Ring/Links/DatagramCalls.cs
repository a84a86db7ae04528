namespace Mainstay.Ring.Links;

/// <summary>
/// The system calls that send and receive datagrams. Tests override them to simulate other kernels and devices.
/// </summary>
internal unsafe class DatagramCalls
{
    private const int SendFlags = Native.MessageDontWait | Native.MessageNoSignal;

    /// <summary>The real system calls.</summary>
    public static DatagramCalls Kernel { get; } = new();

    /// <summary>
    /// Calls <c>sendmmsg</c>. Returns the number of messages sent, or -1 with the errno if the first one failed.
    /// </summary>
    public virtual int SendMany(int descriptor, MessageBatchEntry* messages, int count, out int error)
    {
        var sent = Native.SendMessages(descriptor, messages, (uint)count, SendFlags);
        error = sent > 0 ? 0 : Native.LastError;
        return sent;
    }

    /// <summary><c>sendto</c>: 0, or the kernel's error number.</summary>
    public virtual int SendOne(int descriptor, in IoVector bytes, byte* address, uint addressSize) =>
        Native.SendTo(descriptor, bytes.Base, bytes.Length, SendFlags, address, addressSize) < 0 ? Native.LastError : 0;

    /// <summary>
    /// Calls <c>recvmmsg</c>. Returns the number of messages read, and sets the errno if there were none.
    /// </summary>
    public virtual int ReceiveMany(int descriptor, MessageBatchEntry* messages, int count, out int error)
    {
        var received = Native.ReceiveMessages(descriptor, messages, (uint)count, Native.MessageDontWait, null);
        error = received > 0 ? 0 : Native.LastError;
        return received;
    }
}
