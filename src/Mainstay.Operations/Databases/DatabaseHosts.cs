using System.Security.Cryptography;
using System.Text.Json;
using Mainstay.Client;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Hosts.Calls;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Databases;

/// <summary>Sends requests about one database to hosts, together with the password of its accounts.</summary>
internal sealed class DatabaseHosts(HostSession session, string database, string? loginFile = null)
{
    private const int NoSuchSecret = 105;
    private const string NextPassword = "next_password";

    /// <summary>Asks all hosts at once, and passes their warnings on.</summary>
    /// <exception cref="CommandFailure">A host does not answer, or has an obstacle.</exception>
    public List<DatabaseHostAnswer> Ask(IReadOnlyList<string> nodes, Func<string, DatabaseHostRequest> requestFor)
    {
        var password = ReadPassword();
        var answers = Peers.All(nodes, node => Call(node, requestFor(node) with { Password = password, LoginFile = loginFile }));
        var findings = new Findings(session);
        foreach (var (node, answer) in nodes.Zip(answers)) findings.AddOfHost(node, answer.Obstacles, answer.Warnings);
        findings.StopIfAny();
        return answers;
    }

    public DatabaseHostAnswer Ask(string node, DatabaseHostRequest request) => Ask([node], _ => request)[0];

    /// <summary>Describes a running primary. What would speak against its adoption no longer matters.</summary>
    public SourceDescription DescribePrimary(string node, ServerInstallation server)
    {
        var request = new DatabaseHostRequest.InspectSource(database, server.DataFolder) { Password = ReadPassword() };
        var answer = Peers.One(node, host => Call(host, request));
        return (answer.Source ?? throw new CommandFailure(Findings.OfHost(node, answer.Obstacles[0]))) with { Server = server };
    }

    /// <summary>Makes a password. Its form meets the servers' usual policies and MySQL's limit of 32 characters.</summary>
    public static string NewPassword()
    {
        const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
        return $"Ms4_{RandomNumberGenerator.GetString(Letters, 28)}";
    }

    public void EnsurePassword() => SetPassword(ReadPassword() ?? NewPassword());

    public void SetPassword(string? password) => SetSecret(DatabaseParameters.Password, password);

    /// <summary>The password that an unfinished change may have given to the servers, or null.</summary>
    public string? ReadNextPassword() => ReadSecret(NextPassword);

    public void SetNextPassword(string? password) => SetSecret(NextPassword, password);

    private void SetSecret(string name, string? value) =>
        LocalManager.Ask(session.Context, (client, token) => client.SetSecretAsync(new SecretUpdate(database, name, value), token));

    private string? ReadPassword() => ReadSecret(DatabaseParameters.Password);

    private string? ReadSecret(string name)
    {
        try
        {
            return LocalManager.Ask(session.Context, (client, token) => client.GetSecretAsync(database, name, token)).Value;
        }
        catch (CommandFailure failure) when (failure.ExitCode == NoSuchSecret)
        {
            return null;
        }
    }

    private DatabaseHostAnswer Call(string node, DatabaseHostRequest request)
    {
        var call = OwnCalls.Database.With(JsonSerializer.Serialize(request, DatabaseJson.Default.DatabaseHostRequest));
        return KeeperJson.TryRead(session.Peers.AskIfKnown(node, call), DatabaseJson.Default.DatabaseHostAnswer)
            ?? throw new HostException(Message.Of("database-request-unknown", "the host runs another release: upgrade all nodes"));
    }
}
