using System.Text;

namespace Mainstay.Ring.Libraries.Transport;

/// <summary>The listening socket of one service (spec/client-libraries.md section 2.1).</summary>
internal sealed unsafe record ServiceSocket(LibraryService Service, int Descriptor)
{
    /// <summary>
    /// The flags of <c>socket</c> and <c>accept4</c> for a descriptor that neither blocks nor is inherited.
    /// </summary>
    public const int NonBlockingCloseOnExec = 0x80800;

    private const int UnixFamily = 1;
    private const int Stream = 1;
    private const int AddressSize = 110;
    private const int Backlog = 128;

    /// <summary>Listens under an abstract name. Returns null and the reason if that fails.</summary>
    public static ServiceSocket? TryOpen(LibraryService service, string name, out string problem)
    {
        // libqb pads the name with zeros, and an address of another length would be another address.
        Span<byte> address = stackalloc byte[AddressSize];
        address.Clear();
        BitConverter.TryWriteBytes(address, (ushort)UnixFamily);
        Encoding.ASCII.GetBytes(name, address[(sizeof(ushort) + 1)..]);

        var descriptor = Native.OpenSocket(UnixFamily, Stream | NonBlockingCloseOnExec, 0);
        bool isOpen;
        fixed (byte* bytes = address)
        {
            isOpen = descriptor >= 0
                && Native.Bind(descriptor, bytes, AddressSize) == 0
                && Native.Listen(descriptor, Backlog) == 0;
        }

        problem = isOpen ? string.Empty : Native.LastErrorText;
        if (isOpen) return new ServiceSocket(service, descriptor);
        if (descriptor >= 0) _ = Native.Close(descriptor);
        return null;
    }
}
