namespace Mainstay.Cli.Commands.Pcs;

/// <summary>How far a command goes with its request.</summary>
internal enum RequestUse
{
    /// <summary>It carries the request out.</summary>
    Run,

    /// <summary>It only parses the request.</summary>
    Read,

    /// <summary>It parses the request and runs the guards, but changes nothing.</summary>
    Rehearse,
}
