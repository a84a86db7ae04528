namespace Mainstay.Knet.Fragments;

/// <summary>
/// A pool of reassembly buffers of the maximum packet size. It grows to the peak demand, which the number of hosts
/// limits.
/// </summary>
internal sealed class BufferPool
{
    private readonly Stack<byte[]> _free = new();

    public byte[] Rent() => _free.TryPop(out var buffer) ? buffer : GC.AllocateArray<byte>(KnetLimits.PacketSizeMax, pinned: true);

    public void Return(byte[] buffer) => _free.Push(buffer);
}
