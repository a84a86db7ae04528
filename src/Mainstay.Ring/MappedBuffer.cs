using System.Runtime.InteropServices;

namespace Mainstay.Ring;

/// <summary>
/// Memory that the host gets back on disposal. An array would stay until a full garbage collection, which never comes in a
/// daemon that does not allocate. A page costs nothing until it is first written.
/// </summary>
internal sealed unsafe partial class MappedBuffer : SafeHandle
{
    private const int ReadAndWrite = 0x3;
    private const int PrivateAndAnonymous = 0x22;
    private const nint Failed = -1;

    public MappedBuffer(int length)
        : base(Failed, ownsHandle: true)
    {
        Length = length;
        SetHandle(Map(0, (nuint)length, ReadAndWrite, PrivateAndAnonymous, file: -1, offset: 0));
        if (IsInvalid) throw new InvalidOperationException($"{length} bytes for a client cannot be mapped: {Native.LastErrorText}");
    }

    public int Length { get; }

    public Span<byte> Span
    {
        get
        {
            ObjectDisposedException.ThrowIf(IsClosed, this);
            return new Span<byte>((void*)handle, Length);
        }
    }

    public override bool IsInvalid => handle == Failed;

    protected override bool ReleaseHandle() => Unmap(handle, (nuint)Length) == 0;

    [LibraryImport("libc", EntryPoint = "mmap", SetLastError = true)]
    private static partial nint Map(nint address, nuint length, int protection, int flags, int file, long offset);

    [LibraryImport("libc", EntryPoint = "munmap")]
    private static partial int Unmap(nint address, nuint length);
}
