using System.Security.Cryptography;
using System.Text;

namespace Mainstay.Databases.Local;

/// <summary>What a keeper keeps for its whole life. The agent replaces a keeper whose origin is no longer its own.</summary>
/// <param name="Program">Tells the program's file from the one that an upgrade puts in its place.</param>
/// <param name="Password">A digest of the password.</param>
internal sealed record KeeperOrigin(string Program, string Password)
{
    public static KeeperOrigin OfThisProcess(string password) =>
        new(KeeperFiles.ThisProgram, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(password))));

    /// <summary>Whether a keeper has another password, and can be replaced now. Without the right one, no work of it can succeed.</summary>
    public bool HasNewPasswordFor(KeeperAnswer keeper) =>
        keeper.Origin is { } other && other.Password != Password && keeper.Report.Phase != KeeperPhase.Starting;

    /// <summary>Whether a keeper runs another program, and is at rest. A keeper of 0.4.0 names no origin.</summary>
    public bool HasNewProgramFor(KeeperAnswer keeper) => keeper.Origin?.Program != Program && IsAtRest(keeper.Report);

    /// <summary>A new keeper would begin a copy anew, delay an election or a switchover, and take a recovery for a hang.</summary>
    private static bool IsAtRest(KeeperReport report) => report.Phase switch
    {
        KeeperPhase.Starting or KeeperPhase.Promoting or KeeperPhase.Rewinding or KeeperPhase.Copying => false,
        KeeperPhase.Primary => report is { Bytes: null, Score: not null },
        _ => report.Vote is null && report.Score != KeeperScores.Successor,
    };
}
