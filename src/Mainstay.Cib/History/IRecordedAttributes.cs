namespace Mainstay.Cib;

/// <summary>The attributes of an <c>lrm_resource</c> or an <c>lrm_rsc_op</c> that is kept as values. They never change.</summary>
public interface IRecordedAttributes
{
    /// <summary>The names that the element may have, in the order in which they are written.</summary>
    IReadOnlyList<string> Names { get; }

    /// <summary>The value of an attribute, or null if the element lacks it.</summary>
    /// <param name="name">The attribute's name.</param>
    string? ValueOf(string name);
}
