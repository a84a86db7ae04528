using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>Sends a <see cref="FileRequest"/> to a node. Each method throws a <see cref="HostException"/> for a failure.</summary>
internal sealed class ServiceFileCalls(HostSession session)
{
    public List<FileAnswer<FileReport>> Look(string node, IReadOnlyList<FileQuestion> questions) =>
        Ask<List<FileAnswer<FileReport>>>(node, new FileRequest.Look(questions)) is { } reports && reports.Count == questions.Count
            ? reports
            : throw Unreadable();

    public FileReport Look(string node, FileSubject subject, FileList? list) =>
        ValueOf(Look(node, [new FileQuestion(subject, list) { IsAsked = true }])[0]) ?? throw Unreadable();

    /// <summary>Sends a request that has no answer.</summary>
    public string Tell(string node, FileRequest request) => Ask<string>(node, request) ?? "";

    public T? Ask<T>(string node, FileRequest request)
        where T : class
    {
        var call = request.IsChange ? OwnCalls.ChangeServiceFiles : OwnCalls.ServiceFiles;
        var body = session.Peers.AskThisRelease(node, call.With(FileJson.Write(request)));
        return ValueOf(FileJson.TryRead<FileAnswer<T>>(body) ?? throw Unreadable());
    }

    private static T? ValueOf<T>(FileAnswer<T> answer)
        where T : class => answer.Problem is { } problem ? throw new HostException(problem) : answer.Value;

    private static HostException Unreadable() =>
        new(Message.Of("host-answer-unreadable", "its answer is unreadable: check the release and the log of its node agent"));
}
