using Mainstay.Agents;
using Mainstay.Client;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Resources;

/// <summary>
/// Parameters whose values the CIB must not show (spec/manager.md section 21). The manager keeps the values on all
/// members, and the CIB has <c>lrm://</c> in their place.
/// </summary>
/// <param name="context">The caller.</param>
/// <param name="skipsCib">Whether only the stored values change, and the CIB is neither read nor written.</param>
public sealed class ResourceSecrets(OperationContext context, bool skipsCib = false)
{
    /// <summary>Stores a secret, and marks the parameter in the CIB.</summary>
    /// <param name="resource">The resource.</param>
    /// <param name="name">The parameter.</param>
    /// <param name="value">The value. Null and <c>-</c> mean standard input, which the process list hides.</param>
    public void Set(string resource, string name, string? value)
    {
        if (value is null or InputFile.StandardInput) value = ReadValue();
        var parameter = skipsCib ? null : SecretParameter.Find(context, resource, name);
        if (value == SecretFiles.Marker)
        {
            throw CommandFailure.Of(
                "secret-value-is-marker",
                $"{value:value} is the placeholder for a secret and cannot be its value",
                exitCode: NativeExit.Usage);
        }

        // The secret is stored first, so that an agent never finds the marker without a value.
        Store(resource, name, value);
        parameter?.Write(SecretFiles.Marker);
        parameter?.WarnOfRemoteNodes(context, isDeleted: false);
    }

    /// <summary>Reads a secret that this node has stored.</summary>
    /// <exception cref="CommandFailure">The secret is missing or does not match its hash.</exception>
    public string Get(string resource, string name)
    {
        var secret = LocalManager.Ask(context, (client, token) => client.GetSecretAsync(resource, name, token));
        if (secret.IsIntact) return secret.Value;
        throw CommandFailure.Of(
            "secret-hash-differs",
            $"the MD5 hash of {resource:resource} parameter '{name:name}' does not match its value; set it again, "
            + $"or run 'cibsecret sync' on a node where 'cibsecret check' succeeds");
    }

    /// <summary>Moves a value from the CIB into the store of secrets.</summary>
    public void Stash(string resource, string name)
    {
        var parameter = FindForMove(resource, name, "stash");
        var value = parameter.Value ?? throw CommandFailure.Of(
            "secret-parameter-absent",
            $"resource {resource:resource} has no parameter '{name:name}' in the CIB",
            exitCode: NativeExit.NoSuchObject);
        if (value == SecretFiles.Marker)
        {
            throw CommandFailure.Of(
                "secret-exists", $"parameter '{name:name}' of {resource:resource} is a secret already");
        }

        parameter.RequireExclusive();
        Store(resource, name, value);
        parameter.Write(SecretFiles.Marker);
        parameter.WarnOfRemoteNodes(context, isDeleted: false);
    }

    /// <summary>Moves a value from the store of secrets into the CIB.</summary>
    public void Unstash(string resource, string name)
    {
        var parameter = FindForMove(resource, name, "unstash");
        if (parameter.HasPlainValue)
        {
            throw CommandFailure.Of(
                "secret-is-plain",
                $"parameter '{name:name}' of {resource:resource} is not a secret: its value is in the CIB");
        }

        parameter.Write(Get(resource, name));
        Store(resource, name, value: null);
        parameter.WarnOfRemoteNodes(context, isDeleted: true);
    }

    /// <summary>Deletes a secret, and its parameter in the CIB.</summary>
    public void Delete(string resource, string name)
    {
        var parameter = skipsCib ? null : SecretParameter.Find(context, resource, name);
        if (parameter is { HasPlainValue: true })
        {
            throw CommandFailure.Of(
                "secret-is-plain",
                $"parameter '{name:name}' of {resource:resource} is not a secret: delete it with crm_resource or pcs");
        }

        parameter?.Delete();
        Store(resource, name, value: null);
        parameter?.WarnOfRemoteNodes(context, isDeleted: true);
    }

    /// <summary>Copies all secrets of this node to the other members, and names the remote and guest nodes that get none.</summary>
    public void Synchronize()
    {
        LocalManager.Ask(context, static (client, token) => client.SyncSecretsAsync(token));
        if (skipsCib || CibSource.Of(context).Load().Document is not { } cib) return;
        foreach (var warning in RemoteSecrets.AfterSynchronization(cib.Xml)) context.Emit(warning);
    }

    private string ReadValue()
    {
        var value = InputFile.ReadText(context, InputFile.StandardInput).TrimEnd('\n', '\r');
        if (value.Length > 0) return value;
        throw CommandFailure.Of(
            "secret-value-missing",
            "no value was given, neither as a parameter nor on standard input",
            exitCode: NativeExit.Usage);
    }

    private SecretParameter FindForMove(string resource, string name, string command)
    {
        if (!skipsCib) return SecretParameter.Find(context, resource, name);
        throw CommandFailure.Of(
            "secret-command-needs-cib",
            $"{command:command} moves a value from or to the CIB: it cannot be used with -C",
            exitCode: NativeExit.Usage);
    }

    private void Store(string resource, string name, string? value)
    {
        var update = new SecretUpdate(resource, name, value);
        LocalManager.Ask(context, (client, token) => client.SetSecretAsync(update, token));
    }
}
