using System.Collections;
using System.Diagnostics.CodeAnalysis;
using Radzen.Blazor;

namespace Mainstay.Web.Parts;

/// <summary>A column of a <see cref="Grid{TItem}"/>.</summary>
public sealed class GridColumn<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicProperties)] TItem>
    : RadzenDataGridColumn<TItem>
    where TItem : notnull
{
    // Without a comparer, the grid sorts by code that it generates for the column's type. A native binary cannot generate code.
    public GridColumn() => SortComparer = Comparer.DefaultInvariant;
}
