using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Fencing;

/// <summary>
/// Asks a fence device from this host. Every tool does so here, with the parameters that <see cref="DeviceCatalog"/> gives
/// to the manager. The cluster does not learn of it.
/// </summary>
public sealed class FenceDeviceSession : IAsyncDisposable
{
    private readonly OperationContext _context;
    private readonly string _id;
    private readonly int _timeoutMs;
    private readonly List<string> _secrets = [];
    private readonly SecretVeil _veil;
    private readonly AgentRuntime _runtime;
    private readonly LocalFencer _fencer;

    /// <summary>Reads the secrets of a device. Its agent does not run yet.</summary>
    /// <exception cref="CommandFailure">A secret cannot be read.</exception>
    public FenceDeviceSession(OperationContext context, EnabledFenceDevice device, int timeoutMs)
    {
        _context = context;
        _id = device.Id;
        _timeoutMs = timeoutMs;

        // Agents for clouds take proxies and credentials from their environment, and a real fencing has the manager's.
        var manager = new LocalHost(HostPaths.Of(context.Environment)).Manager;
        var options = InstalledAgents.Options(context) with { InheritedEnvironment = manager.ReadEnvironment() };
        var parameters = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, configured) in device.Parameters)
        {
            var value = configured == SecretFiles.Marker ? ReadSecret(name, options) : configured;
            parameters.Add(name, value);
            if (configured == SecretFiles.Marker || SecretMask.IsSecret(name, value)) _secrets.Add(value);
            _secrets.AddRange(EmbeddedSecrets.Find(value).Select(secret => secret.Text));
        }

        _veil = SecretVeil.Of(device.Parameters, parameters);
        _runtime = new AgentRuntime(options);
        _fencer = new LocalFencer(_runtime) { OnlyChecks = true };
        Doubts = [.. _fencer.Register(device.Id, device.Agent, parameters, FenceDeviceOrigin.Api)];
    }

    /// <summary>The fencer's warnings about the parameters.</summary>
    public IReadOnlyList<string> Doubts { get; }

    /// <summary>The agents of this host.</summary>
    public AgentCatalog Catalog => _runtime.Catalog;

    /// <summary>Runs one action of a device, and waits for its result.</summary>
    public static FenceResult Run(OperationContext context, EnabledFenceDevice device, string action, int timeoutMs)
    {
        return RunOnceAsync().GetAwaiter().GetResult();

        async Task<FenceResult> RunOnceAsync()
        {
            await using var session = new FenceDeviceSession(context, device, timeoutMs);
            return await session.RunAsync(action);
        }
    }

    /// <summary>Runs an action. The reason in its result shows no secret, and the output is masked as the manager does it.</summary>
    public async Task<FenceResult> RunAsync(string action, string? node = null)
    {
        var call = new DeviceCall { DeviceId = _id, Action = action, TimeoutMs = _timeoutMs };
        var result = await _fencer.RunAsync(node is null ? call : call with { Target = node }, _context.Cancellation);

        // Agents quote their parameters in errors, and the health check shows those to users who may not read passwords.
        var reason = result.Reason;
        foreach (var secret in _secrets.Where(secret => secret.Length > 0).OrderByDescending(secret => secret.Length))
        {
            reason = reason.Replace(secret, SecretMask.Mask, StringComparison.Ordinal);
        }

        return _veil.Hide(result) with { Reason = reason };
    }

    /// <summary>Whether a real fencing would use the device for a node.</summary>
    public async Task<bool> CoversAsync(string node)
    {
        var offers = await _fencer.FindAsync(node, "reboot", _timeoutMs, allowSelf: true, _context.Cancellation);
        return offers.Count > 0;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _runtime.DisposeAsync();

    private string ReadSecret(string name, AgentOptions options)
    {
        try
        {
            return LocalManager.Ask(_context, (client, token) => client.GetSecretAsync(_id, name, token)).Value;
        }
        catch (CommandFailure) when (CibEditor.IsFile(_context) && File.Exists(Path.Join(options.SecretsDirectory, _id, name)))
        {
            // A tool that works on a file needs no manager. The fencer then reads this host's copy of the secret.
            return SecretFiles.Marker;
        }
    }
}
