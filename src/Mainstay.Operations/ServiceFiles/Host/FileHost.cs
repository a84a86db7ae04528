using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Serves a <see cref="FileRequest"/> on this host. It runs in a process of its own, which a hanging disk may block.</summary>
public sealed class FileHost(HostSession session)
{
    /// <summary>Carries a request out, and returns the JSON of its <see cref="FileAnswer{T}"/>.</summary>
    /// <param name="json">The request.</param>
    /// <param name="mayChange">Whether it has come by the call that is audited, and that heeds the claim on the host.</param>
    public string Serve(string json, bool mayChange) => FileJson.TryRead<FileRequest>(json) switch
    {
        FileRequest.Look look => Answer(() => look.Questions.Select(question => Try(() => Look(question))).ToList()),
        FileRequest.Note note => Done(() => note.Agreements.ToList().ForEach(one => ReporterOf(one.Service).Note(one))),
        FileRequest.Show show => Answer(() => show.Files.Select(ShownText.Of).ToList()),
        FileRequest.ReadBlobs read => Answer(() => ReadBlobs(read)),
        FileRequest.ReadSynced read => Answer(() => StoreOf(read.Service).Read().Synced),
        FileRequest.ReadUndo read => Answer(() => StoreOf(read.Service).Read().Undo?.ToList()),
        FileRequest.Keep keep when mayChange => Done(() => Keep(keep)),
        FileRequest.Prepare one when mayChange => Done(() => Receive(one.Service, receiver => receiver.Prepare(one.Wanted, one.Source))),
        FileRequest.Commit one when mayChange => Done(() => Receive(one.Subject.Name, receiver => receiver.Commit(one))),
        FileRequest.Forget one when mayChange => Done(() => Receive(one.Service, receiver => receiver.Forget())),
        _ => throw CommandFailure.Of("files-request-invalid", "the input is no request of another node: run 'mainstay sync' instead"),
    };

    internal FileReport Look(FileQuestion question)
    {
        // A sync that is under way has the lock, so the report waits for its end.
        var service = question.Subject.Name;
        if (StoreOf(service).MayBeUnfinished) Receive(service, receiver => receiver.Transaction.Recover());
        return ReporterOf(service).Look(question);
    }

    internal FileStore StoreOf(string service) => new(session.Paths, service);

    internal void Receive(string service, Action<FileReceiver> work)
    {
        var store = StoreOf(service);
        using var held = store.Lock();
        work(new FileReceiver(service, store, CacheOf(service), new ServiceFileCalls(session), session.Context.Clock));
    }

    private static FileAnswer<T> Try<T>(Func<T?> work)
        where T : class
    {
        try
        {
            return new FileAnswer<T>(work(), Problem: null);
        }
        catch (Exception error) when (error is HostException or IOException or UnauthorizedAccessException)
        {
            return new FileAnswer<T>(Value: null, (error as HostException)?.Detail ?? Message.Verbatim(error.Message));
        }
    }

    private static string Answer<T>(Func<T?> work)
        where T : class => FileJson.Write(Try(work));

    private static string Done(Action work) => Answer(() =>
    {
        work();
        return "";
    });

    private FileCache CacheOf(string service) => new(session.Paths, service, session.Context.Clock);

    private FileReporter ReporterOf(string service) => new(StoreOf(service), CacheOf(service), session.Context.Clock);

    private void Keep(FileRequest.Keep request)
    {
        var store = StoreOf(request.Service);
        using var held = store.Lock();
        var scope = new FileScope(request.Snapshot.List);
        var files = request.Snapshot.Entries.Where(entry => entry.Kind == EntryKind.File && scope.Covers(entry.Path));
        foreach (var file in files) store.Blobs.Keep(file);
    }

    private byte[] ReadBlobs(FileRequest.ReadBlobs request)
    {
        var size = request.Ranges.Sum(range => (long)(uint)range.Length);
        var bytes = size <= FileReceiver.PieceSize ? new byte[size] : throw new IOException("a request asks for too many bytes");
        var blobs = StoreOf(request.Service).Blobs;
        var filled = 0;
        foreach (var range in request.Ranges)
        {
            using var content = blobs.Open(range.Digest);
            RandomAccess.Read(content.SafeFileHandle, bytes.AsSpan(filled, range.Length), range.Offset);
            filled += range.Length;
        }

        return bytes;
    }
}
