using Mainstay.Hosts;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;
using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Cli.Tests.ServiceFiles;

/// <summary>The folder of a service, and the store of one node. Neither can lie in /tmp, which is never synchronised.</summary>
internal sealed class SampleFiles : IDisposable
{
    private readonly string _top;

    public SampleFiles()
    {
        var beside = new LinkResolver(excluded: []).Resolve(AppContext.BaseDirectory)!.Path;
        Assert.SkipWhen(ServicePaths.IsOfHost(beside) || ServicePaths.IsOfDistribution(beside), $"no service has its files in {beside}");
        _top = Path.Combine(beside, "files-" + Guid.NewGuid().ToString("N"));
        Folder = Directory.CreateDirectory(Path.Combine(_top, "service")).FullName;
        Paths = new HostPaths(Beside("corosync.conf"), Beside("state"), Beside("run"));
        Store = new FileStore(Paths, "shop");
        List = new FileList([new FileRoot(Folder, RootSource.Added)], [], []);
    }

    public string Folder { get; }

    public HostPaths Paths { get; }

    public FileStore Store { get; }

    public FileList List { get; set; }

    public string this[string name] => Path.Combine(Folder, name);

    public string Beside(string name) => Path.Combine(_top, name);

    public FileCache NewCache(TimeProvider? clock = null) => new(Paths, "shop", clock ?? TimeProvider.System);

    public string Write(string name, string text, UnixFileMode mode = HostFile.Open)
    {
        var path = Path.GetFullPath(this[name]);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!, (UnixFileMode)0b111_101_101);
        File.WriteAllText(path, text);
        File.SetUnixFileMode(path, mode);
        return path;
    }

    public FileSnapshot Look() => FileInventory.Take(List, NewCache());

    /// <summary>The present files, with their contents in the store as after a transfer.</summary>
    public FileSnapshot Remember()
    {
        var snapshot = Look();
        foreach (var file in snapshot.Entries.Where(entry => entry.Kind == EntryKind.File)) Store.Blobs.Keep(file);
        return snapshot;
    }

    public void Sync(FileSnapshot wanted, Action? check = null)
    {
        using var held = Store.Lock();
        var transaction = new FileTransaction(Store, NewCache());
        var revision = FileRevision.After([Store.Read().Synced?.Revision], DateTimeOffset.UnixEpoch);
        transaction.Commit(transaction.Plan(Look(), wanted), wanted, revision, undo: null, check ?? (() => { }));
    }

    public FileReport Report() =>
        new FileReporter(Store, NewCache(), TimeProvider.System).Look(new FileQuestion(new FileSubject("shop", []), List));

    public void Dispose() => Directory.Delete(_top, recursive: true);
}
