namespace Mainstay.Configuration.Checks;

/// <summary>What a tool does about a finding.</summary>
public enum Treatment
{
    /// <summary>The finding is not reported.</summary>
    Silent,

    /// <summary>The finding is reported, and the change is made.</summary>
    Warning,

    /// <summary>The change is refused unless the caller forces it.</summary>
    Forceable,

    /// <summary>The change is refused.</summary>
    Error,
}
