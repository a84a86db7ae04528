namespace Mainstay.Ring.Libraries;

/// <summary>The services of Corosync's C libraries, with their numbers in the statistics map.</summary>
internal enum LibraryService
{
    Cmap = 0,
    Cfg = 1,
    Cpg = 2,
    Quorum = 3,
    Votequorum = 5,
}
