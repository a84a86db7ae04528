namespace Mainstay.Cli.Tests.Baselines;

/// <summary>Something that users rely on, such as a command with one of its options. An empty detail stands for the subject.</summary>
internal sealed record Promise(string Subject, string Detail = "");

/// <summary>A file of promises, with one line for each subject. It can only grow.</summary>
internal sealed class Baseline(string path)
{
    private const string Separator = " | ";

    public IEnumerable<Promise> Read() =>
        from line in File.ReadAllLines(path)
        let cells = line.Split(Separator)
        from detail in cells.Skip(1).Prepend("")
        select new Promise(cells[0], detail);

    /// <summary>The promises of the file that the product no longer keeps.</summary>
    public IEnumerable<Promise> MissingFrom(IReadOnlyList<Promise> present) =>
        Read().Except(present).Except(present.Select(promise => new Promise(promise.Subject)));

    public void Add(IEnumerable<Promise> present)
    {
        var lines = Read().Union(present)
            .GroupBy(promise => promise.Subject, promise => promise.Detail)
            .OrderBy(subject => subject.Key, StringComparer.Ordinal)
            .Select(subject => subject.Where(detail => detail.Length > 0).Order(StringComparer.Ordinal).Prepend(subject.Key))
            .Select(cells => string.Join(Separator, cells))
            .ToList();
        File.WriteAllLines(path, lines);
    }
}
