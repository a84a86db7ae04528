namespace Mainstay.Web.Forms;

/// <summary>Finds PostgreSQL's server programs, which each distribution keeps in another folder.</summary>
public static class PostgresPrograms
{
    // These are the layouts of Debian, SUSE and the PostgreSQL project's RPMs. The star stands for the version.
    private static readonly (string Parent, string Pattern)[] s_versionedLayouts =
        [("usr/lib/postgresql", "*"), ("usr/lib", "postgresql*"), ("usr", "pgsql-*")];

    /// <summary>The folders that hold <c>pg_ctl</c>, with the newest version first.</summary>
    /// <param name="root">The root of the file system.</param>
    public static List<string> Folders(string root = "/")
    {
        var versioned =
            from layout in s_versionedLayouts
            let parent = Path.Combine(root, layout.Parent)
            where Directory.Exists(parent)
            from folder in Directory.EnumerateDirectories(parent, layout.Pattern)
            orderby MajorVersion(Path.GetFileName(folder)) descending
            select Path.Combine(folder, "bin");

        // Red Hat's own packages have one version, in /usr/bin.
        var candidates = versioned.Append(Path.Combine(root, "usr/bin"));
        return [.. candidates.Where(folder => File.Exists(Path.Combine(folder, "pg_ctl")))];
    }

    private static int MajorVersion(string folder)
    {
        var digits = folder.SkipWhile(letter => !char.IsAsciiDigit(letter)).TakeWhile(char.IsAsciiDigit).ToArray();
        return int.TryParse(digits, out var version) ? version : 0;
    }
}
