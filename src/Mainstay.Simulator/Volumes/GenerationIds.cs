using System.Globalization;
using Mainstay.Volumes.Core;

namespace Mainstay.Simulator.Volumes;

/// <summary>DRBD's four generation identifiers. An empty field is 0.</summary>
internal readonly record struct GenerationIds(int Current, int Base, int Earlier, int Earliest)
{
    /// <summary>The identifier of new meta-data, which is the same on each disk.</summary>
    public const int Blank = 1;

    public bool IsBlank => Current == Blank;

    /// <summary>Begins a generation. A base that is already set moves into the history.</summary>
    public GenerationIds Begin(int next) => Base == 0 ? new(next, Current, Earlier, Earliest) : new(next, Current, Base, Earlier);

    /// <summary>The source's identifiers at the start of a resync.</summary>
    public GenerationIds StartResync(int id) => Base == 0 ? this with { Base = id } : new(Current, id, Base, Earlier);

    /// <summary>The identifiers of both disks at the end of a resync from this one.</summary>
    public GenerationIds EndResync() => new(Current, Base: 0, Base, Earlier);

    public bool Remembers(int id) => id > Blank && (id == Earlier || id == Earliest);

    public bool IsRelatedTo(GenerationIds other) => Has(other.Current) || Has(other.Base) || Has(other.Earlier) || Has(other.Earliest);

    public DataGeneration ToGeneration() =>
        new(TextOf(Current), TextOf(Base), [.. new[] { Earlier, Earliest }.Select(TextOf).OfType<string>()]);

    public override string ToString() => $"{Current}:{Base}:{Earlier}:{Earliest}";

    private bool Has(int id) => Remembers(id) || (id > Blank && (id == Current || id == Base));

    private static string? TextOf(int id) => id > Blank ? id.ToString(CultureInfo.InvariantCulture) : null;
}
