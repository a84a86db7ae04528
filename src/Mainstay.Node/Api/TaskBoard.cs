using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>The tasks of this agent. They go on when their caller's connection ends; the last ones are remembered.</summary>
internal sealed class TaskBoard(HostPaths paths, WorkerPool workers, Auditor auditor, TimeProvider clock)
{
    private const int OpenMax = 32;
    private const int KeptMax = 200;
    private const int AnswerLengthMax = 4096;
    private const int AnswerMinutesMax = 15;
    private readonly List<Entry> _entries = [];
    private readonly Lock _gate = new();
    private int _open;

    /// <summary>Begins a task, or throws its refusal.</summary>
    /// <returns>The task's initial state.</returns>
    public Task<TaskView> StartAsync(Caller caller, WorkOrder order)
    {
        var accepted = new TaskCompletionSource<TaskView>(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = FollowAsync(caller, order, accepted);
        return accepted.Task;
    }

    /// <summary>The tasks of a caller, newest first.</summary>
    public IReadOnlyList<TaskView> Of(Caller caller)
    {
        lock (_gate) return [.. _entries.Where(entry => entry.IsOf(caller)).Select(ViewOf).Reverse()];
    }

    /// <summary>Waits until a task stops running or the timeout passes, and returns its state.</summary>
    public Task<TaskView> WaitAsync(Caller caller, string id, TimeSpan timeout, CancellationToken cancellation) =>
        WaitAsync(Find(caller, id), TaskStates.Running, timeout, cancellation);

    /// <summary>Confirms or rolls back a commit-confirm change.</summary>
    public async Task<TaskView> DecideAsync(Caller caller, string id, bool keeps, CancellationToken cancellation)
    {
        var entry = Find(caller, id);
        lock (_gate)
        {
            if (entry.View.State == TaskStates.OnTrial) entry.Worker.Send(keeps ? WorkOrder.Keep : "");
            else throw NotOnTrial(entry.View);
        }

        // The confirmation deadline may have expired first.
        var view = await WaitAsync(entry, TaskStates.OnTrial, TimeSpan.FromMinutes(1), cancellation);
        if (!keeps || view.State == TaskStates.Succeeded) return view;
        if (!view.Reports.Any(report => report.Code == ApiCodes.Kept)) throw NotOnTrial(view);

        // Callers treat this answer as the end of the task, so it waits for the actions as long as a request may.
        view = await WaitAsync(entry, TaskStates.Running, TimeSpan.FromMinutes(4), cancellation);
        if (view.State != TaskStates.Failed) return view;
        throw new ApiException([.. view.Reports.SkipWhile(report => report.Code != ApiCodes.Kept)]);
    }

    /// <summary>Passes an answer to the command that waits for it.</summary>
    /// <returns>The question that it answers.</returns>
    public TaskQuestion Answer(Caller caller, string id, TaskAnswer answer)
    {
        var entry = Find(caller, id);
        lock (_gate)
        {
            // The number keeps a repeated "yes" from answering the next question too.
            if (entry.View.Question is not { } question || question.Number != answer.Question)
            {
                throw new ApiException(ApiCodes.NotAsked, Message.Of(
                    "task-not-asking", $"the task does not wait for an answer to question {answer.Question:number}: read it again"));
            }

            CheckAnswer(question, answer.Value);
            PassOn(entry, answer);
            return question;
        }
    }

    private static void CheckAnswer(TaskQuestion question, string? value)
    {
        if (question.IsDecision() && value is not (null or TaskAnswer.Yes or TaskAnswer.No))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of("answer-not-decision", "answer this question with 'yes' or 'no'"));
        }

        // A fence agent reads one parameter from each line, so a line break would add a parameter.
        if (value is null || (value.Length <= AnswerLengthMax && !value.Any(char.IsControl))) return;
        throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "answer-not-line", $"an answer must be one line of at most {AnswerLengthMax:limit} characters, without control characters"));
    }

    private static void PassOn(Entry entry, TaskAnswer answer)
    {
        entry.Patience?.Dispose();
        entry.Worker.Send(ContractJson.Write(answer));
        entry.Show(entry.View with { State = TaskStates.Running, Question = null });
    }

    private static ApiException NotOnTrial(TaskView view) =>
        new("not-on-trial", Message.Of("task-not-on-trial", $"the task is not waiting for confirmation: it is {view.State:state}"));

    private async Task<TaskView> WaitAsync(Entry entry, string state, TimeSpan timeout, CancellationToken cancellation)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var over = Task.Delay(timeout, clock, end.Token);
        for (var changed = entry.Changed.Task; entry.View.State == state && !over.IsCompleted; changed = entry.Changed.Task)
        {
            await Task.WhenAny(changed, over);
        }

        await end.CancelAsync();
        return ViewOf(entry);
    }

    private TaskView ViewOf(Entry entry)
    {
        lock (_gate) return entry.Progress.AppendTo(entry.View);
    }

    private Entry Find(Caller caller, string id)
    {
        lock (_gate)
        {
            return _entries.Find(entry => entry.View.Id == id && entry.IsOf(caller)) ?? throw new ApiException(
                ApiCodes.NotFound, Message.Of(
                    "task-not-found",
                    $"you have no task '{id:id}' on {paths.Name:node}: ask the node on which the task was started"));
        }
    }

    private async Task FollowAsync(Caller caller, WorkOrder order, TaskCompletionSource<TaskView> accepted)
    {
        var (id, started, entry) = (IssuedTokens.NewSecret()[..12], clock.GetUtcNow().ToUnixTimeMilliseconds(), default(Entry));
        try
        {
            if (Interlocked.Increment(ref _open) > OpenMax)
            {
                throw new ApiException(ApiCodes.TooMany, Message.Of(
                    "too-many-tasks", $"{OpenMax:limit} tasks are running: wait until one has ended"));
            }

            using var worker = workers.Start(order with { WantsProgress = true });
            while (entry is null || TaskStates.IsOpen(entry.View.State))
            {
                var (word, json) = await worker.ReadAsync(CancellationToken.None) ?? throw Worker.Ended();
                entry ??= new Entry(caller, worker) { OnlyReads = word == WorkOrder.Reading };
                if (word == WorkOrder.Progress)
                {
                    var news = ContractJson.Read<TaskView>(json);
                    lock (_gate) entry.Progress.Add(news);
                    continue;
                }

                if (word == WorkOrder.Question)
                {
                    Ask(entry, ContractJson.Read<TaskQuestion>(json));
                    continue;
                }

                Note(entry, ContractJson.Read<TaskView>(json) with { Id = id, Caller = caller.View.Name, Started = started });
                accepted.TrySetResult(entry.View);
            }
        }
        catch (Exception error)
        {
            // A task exists only from its first state on. Until then, the request that began it still waits.
            if (entry is null || !accepted.Task.IsCompleted)
            {
                accepted.SetException(error);
                return;
            }

            if (error is not ApiException) auditor.Log($"task {id}: {error}");
            var reports = Worker.FailureOf(error).Problem.Reports;

            // The progress is the only record of how far a dead worker got.
            var last = ViewOf(entry);
            Note(entry, last with { State = TaskStates.Failed, Question = null, Reports = [.. last.Reports, .. reports] });
        }
        finally
        {
            Interlocked.Decrement(ref _open);
        }
    }

    private void Ask(Entry entry, TaskQuestion question)
    {
        lock (_gate)
        {
            entry.Show(entry.View with { State = TaskStates.Asking, Question = question });
            var limit = TimeSpan.FromMinutes(AnswerMinutesMax);
            entry.Patience = clock.CreateTimer(_ => GiveUp(entry, question), state: null, limit, Timeout.InfiniteTimeSpan);
        }
    }

    // A forgotten question would keep its process and its slot for ever, and its plan would grow stale.
    private void GiveUp(Entry entry, TaskQuestion question)
    {
        lock (_gate)
        {
            if (entry.View.Question?.Number == question.Number) PassOn(entry, new TaskAnswer(question.Number, Value: null));
        }
    }

    private void Note(Entry entry, TaskView view)
    {
        if (!entry.OnlyReads) auditor.Add(entry.Caller, view.Summary, view.State);
        lock (_gate)
        {
            if (entry.View.Id.Length == 0) _entries.Add(entry);
            if (_entries.Count > KeptMax)
            {
                _entries.Remove(_entries.First(one => !TaskStates.IsOpen(one.View.State)));
            }

            entry.Progress = new TaskProgress();
            entry.Show(view);
        }
    }

    private sealed class Entry(Caller caller, Worker worker)
    {
        public Caller Caller => caller;

        public Worker Worker => worker;

        public bool OnlyReads { get; init; }

        public TaskView View { get; private set; } = new();

        public TaskProgress Progress { get; set; } = new();

        public TaskCompletionSource Changed { get; private set; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Cancels the open question when its time is over.</summary>
        public ITimer? Patience { get; set; }

        /// <summary>Sets the state, and wakes those who wait for a change.</summary>
        public void Show(TaskView view)
        {
            var changed = Changed;
            View = view;
            Changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
            changed.SetResult();
        }

        // Only a caller with the rights to start the task may read it. A token with the same name may have fewer scopes
        // than the user.
        public bool IsOf(Caller other) => other.View.Name == caller.View.Name && other.View.User == caller.View.User
            && !caller.View.Scopes.Except(other.View.Scopes, StringComparer.Ordinal).Any();
    }
}
