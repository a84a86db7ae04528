using System.Security.Cryptography;
using System.Text;

namespace Mainstay.Databases.Core;

/// <summary>The names that the keepers, the tools and the servers share. They are stored, so they must never change.</summary>
public static class DatabaseNames
{
    /// <summary>The account with which a keeper controls its own server. It cannot log in over the network.</summary>
    public const string KeeperAccount = "mainstay_keeper";

    /// <summary>The account with which a node reads the log and the data of another.</summary>
    public const string ReplicaAccount = "mainstay_replica";

    /// <summary>How the names of <see cref="Standby"/> begin.</summary>
    public const string StandbyPrefix = "mainstay__";

    /// <summary>The durable record of a database.</summary>
    public static string Record(string database) => $"database/{database}";

    /// <summary>The private node attribute with a keeper's report.</summary>
    public static string ReportAttribute(string database) => $"mainstay-database-{database}";

    /// <summary>The node attribute that places the address for readers.</summary>
    public static string ReadersAttribute(string database) => $"mainstay-readers-{database}";

    /// <summary>The name under which a node acknowledges commits. It has at most 32 characters, and needs no quotes.</summary>
    public static string Standby(string node)
    {
        var readable = string.Concat(node.Where(char.IsAsciiLetterOrDigit).Take(13)).ToLowerInvariant();
        return $"{StandbyPrefix}{readable}_{ServerId(node):x8}";
    }

    /// <summary>The <c>server_id</c> of a node. It lies above the small numbers that people choose.</summary>
    public static uint ServerId(string node) => (BitConverter.ToUInt32(SHA256.HashData(Encoding.UTF8.GetBytes(node))) >> 2) | (1U << 30);
}
