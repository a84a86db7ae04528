using System.Xml.Linq;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>How much of a member's memory the waiting requests of one remote host may take.</summary>
internal sealed class ToolAllowance
{
    private const int WaitingRequestsMax = 1024;
    private const int WaitingBytesMax = 128 << 20;

    /// <summary>About what the runtime needs for an element or an attribute, without its text.</summary>
    private const int BytesPerObject = 64;

    private readonly Lock _gate = new();
    private int _requests;
    private long _bytes;

    /// <summary>About how much memory a request takes.</summary>
    public static long Weigh(XElement? request)
    {
        long bytes = 0;
        foreach (var node in request?.DescendantNodesAndSelf() ?? [])
        {
            bytes += node is XElement element
                ? BytesPerObject + element.Attributes().Sum(attribute => WeighText(attribute.Value))
                : WeighText(node.ToString());
        }

        return bytes;
    }

    /// <summary>Counts a request as waiting, unless it would pass a limit.</summary>
    public bool TryTake(long bytes)
    {
        lock (_gate)
        {
            if (_requests >= WaitingRequestsMax || _bytes + bytes > WaitingBytesMax) return false;
            _requests++;
            _bytes += bytes;
            return true;
        }
    }

    /// <summary>A request that was taken has been served.</summary>
    public void Return(long bytes)
    {
        lock (_gate)
        {
            _requests--;
            _bytes -= bytes;
        }
    }

    private static long WeighText(string text) => BytesPerObject + ((long)sizeof(char) * text.Length);
}
