using System.Globalization;
using System.Text.Json;
using Mainstay.Client;
using Mainstay.Manager.Core;

namespace Mainstay.Manager;

/// <summary>
/// Passes transient attributes to the next manager when a manager is replaced while its resources run. These attributes
/// end with the manager, and without its promotion scores the node's databases would be demoted. They are read through
/// the API, which every release has, and the successor joins with them.
/// </summary>
internal static class HandOver
{
    private static readonly TimeSpan IdleWait = TimeSpan.FromMinutes(2);

    /// <summary>The others wait this long for the successor. An older score could promote a copy that has fallen behind.</summary>
    private static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(30);

    /// <summary>Saves the attributes of the running manager's node to a file.</summary>
    /// <returns>The exit code: 0 if that manager may be replaced now.</returns>
    public static async Task<int> PrepareAsync(ManagerArguments arguments)
    {
        var client = new ManagerClient(arguments.SocketPath);
        using var limit = new CancellationTokenSource(IdleWait + AgeMax);
        var problem = $"the cluster is still running actions after {IdleWait.TotalMinutes} min";
        try
        {
            if ((await client.WaitIdleAsync(IdleWait, limit.Token).ConfigureAwait(false)).Idle)
            {
                var node = (await client.GetStatusAsync(limit.Token).ConfigureAwait(false)).Node;
                var own = await client.GetAttributesAsync(node: node, cancellationToken: limit.Token).ConfigureAwait(false);
                var options = new FileStreamOptions
                {
                    Mode = FileMode.Create,
                    Access = FileAccess.Write,
                    UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
                };
                await using var file = new FileStream(FileIn(arguments.RunDirectory), options);
                JsonSerializer.Serialize(file, own, ApiJson.Default.IReadOnlyListAttributeValue);
                await client.SetAttributeAsync(Notice(node), limit.Token).ConfigureAwait(false);
                return ExitCodes.Done;
            }
        }
        catch (Exception e) when (e is ManagerException or IOException or UnauthorizedAccessException or OperationCanceledException)
        {
            problem = e is OperationCanceledException ? "it does not answer" : e.Message;
        }

        await Console.Error.WriteLineAsync($"mainstay-manager: the running manager cannot hand over: {problem}").ConfigureAwait(false);
        return ExitCodes.Failed;
    }

    /// <summary>
    /// Reads and deletes the predecessor's file. Returns null if the file is missing, too old or damaged.
    /// </summary>
    public static InheritedInput? Take(string runDirectory, DateTime utcNow)
    {
        var file = new FileInfo(FileIn(runDirectory));
        if (!file.Exists) return null;
        try
        {
            if ((utcNow - file.LastWriteTimeUtc).Duration() > AgeMax) return null;
            var values = JsonSerializer.Deserialize(File.ReadAllBytes(file.FullName), ApiJson.Default.IReadOnlyListAttributeValue) ?? [];
            return new InheritedInput(
            [
                .. values.Where(value => value.Name != HandOverNotice.Attribute).Select(value => new AttributeView(
                    value.Name, value.Node, value.Value, value.Lifetime == AttributeLifetime.Private, value.IsUtilization)),
            ]);
        }
        catch (JsonException)
        {
            // An incomplete file means that no planned hand-over took place.
            return null;
        }
        finally
        {
            file.Delete();
        }
    }

    private static AttributeUpdate Notice(string node) => new()
    {
        Name = HandOverNotice.Attribute,
        Node = node,
        Value = DateTimeOffset.UtcNow.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture),
        Lifetime = AttributeLifetime.Private,
    };

    private static string FileIn(string runDirectory) => Path.Combine(runDirectory, "hand-over.json");
}
