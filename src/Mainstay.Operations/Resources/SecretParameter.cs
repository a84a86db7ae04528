using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Resources;

/// <summary>A parameter in the CIB that is a secret, or is to become one.</summary>
internal sealed class SecretParameter(CibEditor editor, XElement resource, string name)
{
    private const string SetKind = "instance_attributes";

    private readonly XElement? _pair =
        resource.Elements(SetKind).Elements("nvpair").FirstOrDefault(pair => pair.Text("name") == name);

    /// <summary>The value in the CIB, or null.</summary>
    public string? Value => _pair?.Text("value");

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
        var set = _pair?.Parent ?? resource.Element(SetKind);
        var setId = set?.Id() ?? $"{resource.Id()}-{SetKind}";
        var pair = new NvPair(_pair?.Id() ?? NvPair.NewId(setId, name), setId, name, value);
        editor.Merge("resources", pair.ToResource(resource, SetKind));
    }

    /// <summary>Says what is left to do on remote and guest nodes after the stored value has changed.</summary>
    public void WarnOfRemoteNodes(OperationContext context, bool isDeleted)
    {
        if (RemoteSecrets.AfterChange(resource, name, isDeleted) is { } warning) context.Emit(warning);
    }

    /// <summary>Deletes the parameter from the CIB, if it is there.</summary>
    public void Delete()
    {
        if (_pair is not null) editor.Delete("resources", "nvpair", _pair.Id());
    }
}
