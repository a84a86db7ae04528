namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>What a client of quorum or votequorum asks for when it begins to track.</summary>
[Flags]
internal enum Tracking : uint
{
    None = 0,
    PresentState = 1,
    PresentStateAndChanges = 2,
    OnlyChanges = 4,

    WantsPresentState = PresentState | PresentStateAndChanges,
    WantsChanges = PresentStateAndChanges | OnlyChanges,
}
