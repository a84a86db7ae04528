using Mainstay.Knet;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring.Links;

/// <summary>Events of the knet layer as log lines, in the operator's words.</summary>
internal static class KnetEventText
{
    public static (LogPriority Priority, string Text) Of(in KnetEvent what) => what.Kind switch
    {
        KnetEventKind.LinkUp => (LogPriority.Info, $"[KNET] host: {what.Node} link: {what.Link} is up"),
        KnetEventKind.LinkDown => (LogPriority.Warning, $"[KNET] host: {what.Node} link: {what.Link} is down: no answer to pings"),
        KnetEventKind.HostReachable => (LogPriority.Notice, $"[KNET] host: {what.Node} is reachable"),
        KnetEventKind.HostUnreachable => (LogPriority.Warning, $"[KNET] host: {what.Node} has no active links"),
        KnetEventKind.LinkMtu when what.Value > 0 => (
            LogPriority.Info, $"[KNET] host: {what.Node} link: {what.Link} carries packets of {what.Value} bytes"),
        KnetEventKind.LinkMtu => (
            LogPriority.Warning,
            $"[KNET] host: {what.Node} link: {what.Link} does not carry packets of the size tried: "
                + $"smaller packets are used until path MTU discovery ends"),
        KnetEventKind.DataMtu => (LogPriority.Info, $"[KNET] data per fragment is {what.Value} bytes now"),
        KnetEventKind.NotAuthentic => (
            LogPriority.Error,
            $"[KNET] packets from {what.Source} on link {what.Link} fail authentication: compare authkey, "
                + $"crypto_cipher and crypto_hash of that node with this one's"),
        KnetEventKind.UnlistedSource => (
            LogPriority.Warning, $"[KNET] packets from {what.Source} on link {what.Link} are dropped: the address is not configured there"),
        KnetEventKind.UnknownHost => (
            LogPriority.Warning, $"[KNET] packets from {what.Source} are dropped: node id {what.Node} is not in the nodelist"),
        KnetEventKind.OwnNodeId => (
            LogPriority.Error, $"[KNET] {what.Source} uses this node's id {what.Node}: give every node its own nodeid"),
        KnetEventKind.OtherVersion => (
            LogPriority.Error, $"[KNET] packets from {what.Source} are dropped: protocol version {what.Value} is not supported"),
        KnetEventKind.WrongLink => (
            LogPriority.Error,
            $"[KNET] node {what.Node} uses the number {what.Value} for this node's link {what.Link}: compare the ringN_addr of both files"),
        _ => (
            LogPriority.Error,
            $"[KNET] node {what.Node} uses the compression model {(CompressionModel)what.Value}, for which this host has no library: "
                + $"install it and restart, or set knet_compression_model to zlib or none"),
    };
}
