using Mainstay.Api;

namespace Mainstay.Operations.Sessions;

/// <summary>Receives the answers to one request, each as soon as it is known.</summary>
public interface IAnswerSink
{
    /// <summary>Receives the result of a request that has only one.</summary>
    void SendResult<T>(T value);

    /// <summary>Receives each new state of a task.</summary>
    /// <param name="task">The task.</param>
    /// <param name="onlyReads">Whether the task changes nothing, so that the audit log leaves it out.</param>
    void SendTask(TaskView task, bool onlyReads);

    /// <summary>Receives each new state of a watched cluster.</summary>
    void SendState(ClusterView state);

    /// <summary>Receives each event of a watched cluster.</summary>
    void SendEvent(EventView item);

    /// <summary>Receives a report that belongs to any later failure, even if this process dies.</summary>
    void SendAftermath(ApiReport report);
}
