using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>What speaks for an interruption: nothing, an event that requires it, or only an excuse.</summary>
/// <param name="Exist">Whether the interruption passes.</param>
/// <param name="Excuse">Null if an event requires the interruption, or if nothing allows it.</param>
internal readonly record struct Grounds(bool Exist, Excuse? Excuse)
{
    public static Grounds None => default;

    public static Grounds Required => new(Exist: true, Excuse: null);

    public static Grounds Excused(Excuse excuse) => new(Exist: true, excuse);

    /// <summary>The better of the two. An excuse counts only where no event requires the interruption.</summary>
    public Grounds Or(Grounds other) => !Exist || other == Required ? other : this;
}
