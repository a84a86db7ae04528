using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>
/// The links of <see cref="CertificateSuccession"/> on this host. certmonger and ACME clients overwrite the key without
/// notice, so the file has a copy of the present pair. That copy signs for the next pair and is then replaced by it.
/// </summary>
internal sealed class CertificateHistory(HostPaths paths)
{
    private const int LinksMax = 100;
    private readonly string _file = paths.OfAgent("pcsd.history");

    /// <summary>The links, oldest first. They hold no secret.</summary>
    public JsonNode Links() => HostFile.ReadJson(_file).ItemsAt("links").DeepClone();

    /// <summary>Notes the present pair, in PEM.</summary>
    /// <exception cref="HostException">The file cannot be written; it is as it was.</exception>
    public void Note(string certificate, string key, string fingerprint) =>
        HostFile.Change(_file, new JsonObject(), history =>
        {
            if (history.TextAt("fingerprint") == fingerprint) return;
            var links = history.ItemsAt("links").DeepClone().AsArray();
            if (LinkFrom(history, fingerprint) is { } link) links.Add((JsonNode)link);
            if (links.Count > LinksMax) links.RemoveAt(0);
            history["links"] = links;
            history["fingerprint"] = fingerprint;
            history["certificate"] = certificate;
            history["key"] = key;
        });

    private static JsonObject? LinkFrom(JsonObject history, string next)
    {
        if (history.TextAt("certificate") is not { } certificate) return null;
        try
        {
            using var earlier = X509Certificate2.CreateFromPem(certificate, history.TextAt("key"));
            return CertificateSuccession.Link(earlier, next);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            // The other hosts then refuse the new certificate, and their message says how to accept it.
            return null;
        }
    }
}
