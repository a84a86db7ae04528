namespace Mainstay.Scheduler;

/// <summary>The passes of the scheduler, by the folders of their code.</summary>
[Flags]
internal enum Passes
{
    None = 0,
    Unpack = 1,
    Constraints = 2,
    Assign = 4,
    Actions = 8,
    Orders = 16,
    Graph = 32,
}

/// <summary>
/// Which passes may set a property or change the collection in it; all other code only reads. On a class it holds for the properties that
/// say nothing themselves. <c>OwnershipTests</c> enforces it.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Property)]
internal sealed class ChangedByAttribute(Passes passes) : Attribute
{
    public Passes Passes => passes;
}
