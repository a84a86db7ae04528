using System.Globalization;
using Mainstay.Agents.Processes;
using Mainstay.Cib.Secrets;

namespace Mainstay.Agents.Alerts;

/// <summary>A call of an alert agent.</summary>
public sealed record AlertCall
{
    /// <summary>Id of the alert in the configuration.</summary>
    public required string Id { get; init; }

    /// <summary>The agent, by its full path.</summary>
    public required string Path { get; init; }

    /// <summary>The environment variables of this call, in addition to those that every agent inherits.</summary>
    public required IReadOnlyDictionary<string, string> Variables { get; init; }

    /// <summary>The time after which the agent and its process group are killed.</summary>
    public required TimeSpan Timeout { get; init; }
}

/// <summary>The user that alert agents run as.</summary>
/// <param name="Name">Name.</param>
/// <param name="Id">Number.</param>
/// <param name="Group">Number of the primary group.</param>
public sealed record AlertUser(string Name, uint Id, uint Group);

/// <summary>
/// Runs alert agents without arguments, as an unprivileged user if such a user exists (spec/manager.md section 19).
/// This class is thread-safe.
/// </summary>
/// <param name="runtime">Where processes are run.</param>
/// <param name="findUser">
/// Returns the user, or null for the user of this process. It throws <see cref="IOException"/> if the lookup fails, and
/// the agent is then not run.
/// </param>
/// <param name="time">Measures the agents' time limits.</param>
public sealed class AlertRunner(AgentRuntime runtime, Func<AlertUser?> findUser, TimeProvider time)
{
    private const int OutputLimit = 64 * 1024;
    private const int Kill = 9;
    private const int NoSuchFile = 2;

    /// <summary>How long to wait for a killed agent to exit.</summary>
    private static readonly TimeSpan KillPatience = TimeSpan.FromSeconds(5);

    /// <summary>Runs an agent.</summary>
    /// <returns>A description of the failure, or null if the agent succeeded.</returns>
    public async Task<string?> RunAsync(AlertCall call)
    {
        var variables = new Dictionary<string, string>(runtime.Environment.Base, StringComparer.Ordinal);
        foreach (var (name, value) in call.Variables) variables[name] = value;
        if (!TryCommand(call.Path, out var command, out var problem)) return problem;
        var child = runtime.Processes.Start(new ProcessSpec
        {
            Path = command[0],
            Arguments = command[1..],
            Environment = variables,
            OutputLimit = OutputLimit,
            EndsWithHost = true,
        });
        try
        {
            var exit = await child.Exited.WaitAsync(call.Timeout, time).ConfigureAwait(false);
            runtime.LogLines(AgentLogLevel.Information, $"alert {call.Id}", WithoutSecrets(call, exit.StandardError));
            return Describe(call.Path, exit);
        }
        catch (TimeoutException)
        {
            child.Signal(Kill, isAgentOnly: false);
            Task ended = child.Exited;
            await ended.WaitAsync(KillPatience, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var seconds = call.Timeout.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture);
            return $"{call.Path} did not end within {seconds} s and was killed";
        }
    }

    private static string WithoutSecrets(AlertCall call, string text)
    {
        if (text.Length == 0) return text;
        var mask = new SecretMask();
        foreach (var (name, value) in call.Variables) mask.Learn(name, value);
        mask.LearnRecipient(Variable("recipient"));
        mask.Learn(Variable("attribute_name"), Variable("attribute_value"));
        return mask.Apply(text);

        string Variable(string name) => call.Variables.GetValueOrDefault("CRM_alert_" + name, "");
    }

    private static string? Describe(string path, ProcessExit exit)
    {
        if (exit.SpawnError != 0) return $"{path} cannot be run: {SpawnFailure.Describe(exit.SpawnError)}";
        if (exit.Signal != 0) return $"{path} was ended by signal {exit.Signal}";
        return exit.ExitStatus is 0 ? null : $"{path} ended with exit status {exit.ExitStatus}";
    }

    /// <summary>
    /// Builds the command line. If a user is set, <c>setpriv</c> switches to it and executes the agent.
    /// </summary>
    private bool TryCommand(string path, out string[] command, out string problem)
    {
        command = [path];
        problem = "";
        AlertUser? user;
        try
        {
            user = findUser();
        }
        catch (IOException failure)
        {
            problem = $"cannot run {path}, because its user cannot be looked up: {failure.Message}";
            return false;
        }

        if (user is null) return true;
        var helper = Array.Find(["/usr/bin/setpriv", "/bin/setpriv"], File.Exists);
        if (helper is null)
        {
            problem = $"cannot run {path} as {user.Name}: install setpriv (package util-linux)";
            return false;
        }

        if (!File.Exists(path))
        {
            problem = $"{path} cannot be run: {SpawnFailure.Describe(NoSuchFile)}";
            return false;
        }

        command = [helper, $"--reuid={user.Id}", $"--regid={user.Group}", "--init-groups", "--", path];
        return true;
    }
}
