using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Resources;

/// <summary>A parameter in the CIB that is a secret, or is to become one.</summary>
internal sealed class SecretParameter(CibEditor editor, XElement resource, string name)
{
    private const string SetKind = "instance_attributes";

    private readonly Cib.ResourceSetting? _setting = SharedSettings.Named(resource, SetKind, name).FirstOrDefault();

    /// <summary>The value in the CIB, or null.</summary>
    public string? Value => _setting?.Value;

    /// <summary>Whether the CIB has the value itself instead of the marker of a secret.</summary>
    public bool HasPlainValue => Value is not (null or SecretFiles.Marker);

    /// <summary>Reads the CIB and finds the resource. The resource need not have the parameter.</summary>
    /// <exception cref="CommandFailure">The CIB has no such resource.</exception>
    public static SecretParameter Find(OperationContext context, string id, string name)
    {
        var editor = CibEditor.Open(context);
        var resource = CibTree.FindResource(editor.Document.Xml, id) ?? throw CommandFailure.Of(
            "native-resource-unknown",
            $"there is no resource '{id:id}'",
            ReportCategory.NotFound,
            NativeExit.NoSuchObject);
        return new SecretParameter(editor, resource, name);
    }

    /// <summary>Writes a value into the CIB, unless it is there already.</summary>
    public void Write(string value)
    {
        if (Value == value) return;
        var set = _setting?.Set ?? NvSetEditor.Find(resource, SetKind);
        var setId = set?.Id() ?? $"{resource.Id()}-{SetKind}";
        var usual = new NvPair(_setting?.Entry.Id() ?? NvPair.NewId(setId, name), setId, name, value);

        // A value that comes back from a secret file belongs to this resource alone, as the secret did.
        var pair = SharedSettings.Place(resource, SetKind, name, SecretFiles.Marker) ?? usual;
        editor.Merge("resources", (pair with { Value = value }).ToResource(resource, SetKind));
    }

    /// <summary>Refuses a parameter that cannot be taken out of the CIB for this resource alone.</summary>
    public void RequireExclusive()
    {
        if (_setting is null || SharedSettings.IsExclusive(resource, _setting)) return;
        throw CommandFailure.Of(
            "secret-is-shared",
            $"parameter '{name:name}' of {resource.Id():resource} is shared by a template or an id-ref, but each resource has its "
            + $"own secrets: run 'cibsecret set' for each resource, and then remove the shared value");
    }

    /// <summary>Says what is left to do on remote and guest nodes after the stored value has changed.</summary>
    public void WarnOfRemoteNodes(OperationContext context, bool isDeleted)
    {
        if (RemoteSecrets.AfterChange(resource, name, isDeleted) is { } warning) context.Emit(warning);
    }

    /// <summary>Deletes the parameter from the CIB, if it is there.</summary>
    public void Delete()
    {
        RequireExclusive();

        // A hidden value in another set would take the place of the secret.
        var own = SharedSettings.Named(resource, SetKind, name)
            .Where(setting => setting == _setting || (!setting.IsConditional && SharedSettings.IsExclusive(resource, setting)));
        foreach (var setting in own.ToList()) editor.Delete("resources", "nvpair", setting.Entry.Id());
        editor.ReadBack(cib => CibTree.FindResource(cib, resource.Id()), new ValueWish(SetKind, name, Value: null));
    }
}
