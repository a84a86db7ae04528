using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>One <c>lrm_resource</c>: what one node recorded about one resource. Immutable.</summary>
public sealed class RecordedResource
{
    private readonly object _source;
    private readonly int _position;
    private readonly RecordedAgent? _agent;

    private RecordedResource(object source, int position, RecordedAgent? agent, string id, RecordedOperation[] operations)
    {
        _source = source;
        _position = position;
        _agent = agent;
        Id = id;
        Operations = operations;
    }

    /// <summary>Name under which the history is kept.</summary>
    public string Id { get; }

    /// <summary>The operations in document order; those without id or operation name say nothing and are left out.</summary>
    public IReadOnlyList<RecordedOperation> Operations { get; }

    /// <summary>The value of an attribute, or null.</summary>
    /// <param name="attribute">The attribute's name.</param>
    /// <returns>The value; the text is looked up at each call.</returns>
    public string? Text(string attribute) => RecordedSource.Value(_source, _position, attribute);

    /// <summary>Whether the agent is this one; null stands for a part that is not given.</summary>
    /// <param name="agentClass">Agent standard.</param>
    /// <param name="provider">Agent provider.</param>
    /// <param name="type">Agent name.</param>
    /// <returns>Whether all three parts are equal, and none is there that should not be.</returns>
    public bool HasAgent(string? agentClass, string? provider, string? type) =>
        _agent?.Is(agentClass, provider, type)
        ?? (Text("class") == agentClass && Text("provider") == provider && Text("type") == type);

    /// <summary>A new element with the same attributes.</summary>
    /// <param name="name">The element's name.</param>
    /// <returns>The element, without content.</returns>
    public XElement ToElement(string name) => RecordedSource.ToElement(_source, _position, name);

    /// <summary>A history that is kept as values.</summary>
    /// <param name="id">The name under which the history is kept.</param>
    /// <param name="attributes">The attributes of its element.</param>
    /// <param name="operations">The operations in document order.</param>
    /// <returns>The history.</returns>
    public static RecordedResource Of(string id, IRecordedAttributes attributes, RecordedOperation[] operations) =>
        new(attributes, 0, null, id, operations);

    /// <summary>The histories of one <c>lrm_resources</c>, packed or not; resources without id are left out.</summary>
    /// <param name="resources">The element <c>lrm_resources</c>.</param>
    /// <returns>The histories in document order.</returns>
    public static IEnumerable<RecordedResource> ReadAll(XElement resources)
    {
        if (resources.Annotation<PackedHistory>() is { } packed) return packed.Resources;
        return ReadElements(resources);
    }

    internal static RecordedResource Packed(
        byte[] text, int position, RecordedAgent agent, string id, RecordedOperation[] operations) =>
        new(text, position, agent, id, operations);

    private static IEnumerable<RecordedResource> ReadElements(XElement resources)
    {
        var operations = new List<RecordedOperation>();
        for (var node = resources.FirstNode; node is not null; node = node.NextNode)
        {
            if (node is not XElement element || !element.Is("lrm_resource") || element.Id() is not { } id) continue;
            operations.Clear();
            for (var child = element.FirstNode; child is not null; child = child.NextNode)
            {
                if (child is XElement record && record.Is("lrm_rsc_op") && RecordedOperation.Read(record) is { } operation)
                {
                    operations.Add(operation);
                }
            }

            yield return new RecordedResource(element, 0, null, id, [.. operations]);
        }
    }
}
