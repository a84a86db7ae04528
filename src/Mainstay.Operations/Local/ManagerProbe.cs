using Mainstay.Client;

namespace Mainstay.Operations.Local;

/// <summary>Asks a manager that may be stopped or hung. Each answer is null in those cases.</summary>
internal sealed class ManagerProbe(string socket)
{
    // A manager that hangs must not hold up the command that is to stop it.
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    /// <summary>The XML of the cluster's properties.</summary>
    public string? ReadProperties() => Ask(client => client.GetCibAsync("crm_config"));

    public bool? IsOnline(string name) => Ask(client => client.GetStatusAsync())?.Nodes.Any(node => node.Name == name && node.Online);

    private T? Ask<T>(Func<ManagerClient, Task<T>> request)
        where T : class
    {
        try
        {
            return request(new ManagerClient(socket)).WaitAsync(s_timeout).GetAwaiter().GetResult();
        }
        catch (Exception error) when (error is ManagerException or TimeoutException)
        {
            return null;
        }
    }
}
