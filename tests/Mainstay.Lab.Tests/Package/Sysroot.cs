using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Package;

/// <summary>The glibc 2.28 that <c>eng/native.sh</c> has linked the programs against.</summary>
internal static class Sysroot
{
    private static readonly string Stamp = Path.Combine(Repository.Root, "artifacts", "native", "built");

    /// <summary>
    /// Its folder, which does not exist if the programs were linked against the machine's glibc. The gates name it in
    /// <c>MAINSTAY_SYSROOT</c>, because their packages come from another checkout.
    /// </summary>
    public static string Folder =>
        Environment.GetEnvironmentVariable("MAINSTAY_SYSROOT") ?? (File.Exists(Stamp) ? File.ReadAllText(Stamp).Trim() : "");

    public static void SkipUnlessUsed() =>
        Assert.SkipUnless(Directory.Exists(Folder), "the programs were not linked against glibc 2.28 (eng/sysroot.sh)");
}
