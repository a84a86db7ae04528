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
/// Declares which passes may set a property or modify its collection. All other code only reads it. On a class, it
/// applies to the properties without their own attribute. <c>OwnershipTests</c> enforces it.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Property)]
internal sealed class ChangedByAttribute(Passes passes) : Attribute
{
    public Passes Passes => passes;
}
