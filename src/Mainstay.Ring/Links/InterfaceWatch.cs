using System.Net;

namespace Mainstay.Ring.Links;

/// <summary>
/// Uses a <c>NETLINK_ROUTE</c> socket to detect at once that a cable is pulled, an interface goes down or an address is
/// removed. Some containers have no such socket. There, only the links' timeouts detect these failures.
/// </summary>
internal sealed unsafe class InterfaceWatch : IDisposable
{
    private const int AddressSize = 12;
    private const int ReadsMax = 64;

    // RTMGRP_LINK, RTMGRP_IPV4_IFADDR, RTMGRP_IPV6_IFADDR.
    private const uint GroupsWanted = 0x1 | 0x10 | 0x100;

    /// <summary>RTM_GETLINK and RTM_GETADDR: the kernel answers one question at a time.</summary>
    private static readonly ushort[] s_questions = [18, 22];

    private readonly byte[] _buffer = new byte[RouteSocket.ReadSize];
    private readonly List<int> _changed = [];
    private InterfaceTable _table = new();
    private (int Link, IPAddress Address, bool CanCarry)[] _links = [];

    /// <summary>Opens the socket and requests the current interfaces and addresses.</summary>
    public InterfaceWatch() => Open();

    /// <summary>The descriptor to poll, or -1 if there is no socket.</summary>
    public int Descriptor { get; private set; } = -1;

    /// <summary>Whether a link that is watched can carry packets.</summary>
    public bool CanCarry(int link) => Array.Exists(_links, l => l.Link == link && l.CanCarry);

    /// <summary>Sets the local links to watch, by id and local address.</summary>
    public void SetLinks(IEnumerable<(int Link, IPAddress Address)> links) =>
        _links = [.. links.Select(l => (l.Link, l.Address, _table.CanCarry(l.Address)))];

    /// <summary>Reads the kernel's pending messages.</summary>
    /// <returns>The links for which <see cref="CanCarry"/> has changed.</returns>
    public IReadOnlyList<int> Read()
    {
        _changed.Clear();
        for (var count = 0; count < ReadsMax; count++)
        {
            var size = RouteSocket.Receive(Descriptor, _buffer);
            if (size <= 0)
            {
                // The socket's buffer has overflowed, so the whole state is requested again.
                if (size < 0 && Native.LastError == Native.ErrorNoBuffers) Open();
                break;
            }

            var ended = _table.AnswersEnded;
            _table.Read(_buffer.AsSpan(0, size));
            if (_table.AnswersEnded != ended && _table.AnswersEnded < s_questions.Length) Ask(s_questions[_table.AnswersEnded]);
        }

        if (_table.AnswersEnded >= s_questions.Length) Compare();
        return _changed;
    }

    public void Dispose()
    {
        if (Descriptor >= 0) _ = Native.Close(Descriptor);
        Descriptor = -1;
    }

    private void Open()
    {
        Dispose();
        _table = new InterfaceTable();
        Descriptor = RouteSocket.Open();
        if (Descriptor < 0) return;
        var address = stackalloc byte[AddressSize];
        new Span<byte>(address, AddressSize).Clear();
        *(ushort*)address = RouteSocket.Family;
        *(uint*)(address + 8) = GroupsWanted;
        if (Native.Bind(Descriptor, address, AddressSize) == 0) Ask(s_questions[0]);
    }

    private void Ask(ushort question) => RouteSocket.AskForAll(Descriptor, question);

    private void Compare()
    {
        for (var i = 0; i < _links.Length; i++)
        {
            var (link, address, couldCarry) = _links[i];
            var canCarry = _table.CanCarry(address);
            if (couldCarry != canCarry) _changed.Add(link);
            _links[i].CanCarry = canCarry;
        }
    }
}
