using Mainstay.Client;

namespace Mainstay.Operations.Local;

/// <summary>Requests to the manager of this host.</summary>
public static class LocalManager
{
    /// <summary>The socket of the manager.</summary>
    public static string SocketPath(OperationContext context) =>
        ManagerClient.ResolveSocketPath(null, context.Environment(ManagerClient.SocketVariable));

    /// <summary>A client that acts for a user. As with the reference's tools, the default is the user that CIB_user names.</summary>
    public static ManagerClient ClientFor(OperationContext context, string? user) =>
        new(SocketPath(context), user ?? context.Environment("CIB_user"), () => LocalNode.IsRemoteHost(context));

    /// <summary>Asks, and waits for the answer.</summary>
    /// <exception cref="CommandFailure">It is not running, or refused: with its reason and the exit code it names.</exception>
    public static T Ask<T>(OperationContext context, Func<ManagerClient, CancellationToken, Task<T>> request)
    {
        try
        {
            return request(ClientFor(context, user: null), context.Cancellation).GetAwaiter().GetResult();
        }
        catch (ManagerException e)
        {
            var problems = e.Error.Problems.Select(problem => new Report(ReportSeverity.Error, Describe(problem)));
            throw new CommandFailure([new Report(ReportSeverity.Error, ReasonOf(context, e)), .. problems], e.Error.Code);
        }
        catch (ArgumentException e) when (e.ParamName is { } name)
        {
            // Scripts give what they did not find: an empty name.
            throw CommandFailure.Of(
                "request-name-missing", $"the name of the {name:kind} is missing", exitCode: (int)Cib.CibCode.Usage);
        }
        catch (OperationCanceledException)
        {
            throw CommandFailure.Of("command-interrupted", "interrupted", exitCode: 130);
        }
    }

    /// <summary>Asks for something without an answer.</summary>
    /// <inheritdoc cref="Ask{T}"/>
    public static void Tell(OperationContext context, Func<ManagerClient, CancellationToken, Task> request) =>
        Ask(context, async (client, token) =>
        {
            await request(client, token).ConfigureAwait(false);
            return true;
        });

    /// <summary>Why a request has failed. A manager of an earlier release sends only the text.</summary>
    public static Message ReasonOf(ManagerException failure) =>
        failure.Error.Detail ?? Message.Of("manager-refused", $"{failure.Message:reason}");

    /// <summary>Why a request has failed. A host without a cluster gets other advice than to start it.</summary>
    public static Message ReasonOf(OperationContext context, ManagerException failure)
    {
        var reason = ReasonOf(failure);
        var isAbsent = reason.Arguments.Any(argument => argument.Message?.Code == "manager-socket-absent");
        if (!isAbsent || context.InvokedName != "mainstay" || !LacksCluster(context)) return reason;
        var advice = Message.Of(
            "host-without-cluster", "this host is not in a cluster; 'mainstay cluster create NAME NODE...' creates one");
        return Message.Of(
            "manager-unreachable", $"Cannot connect to the cluster manager at {SocketPath(context):path}: {advice:reason}.");
    }

    // A manager with a socket of its own may have its ring's configuration elsewhere too.
    private static bool LacksCluster(OperationContext context)
    {
        var paths = HostPaths.Of(context.Environment);
        return SocketPath(context) == paths.ManagerSocket && !new LocalHost(paths).HasRingConfiguration();
    }

    /// <summary>A problem with its place. The message keeps the code of the problem.</summary>
    public static Message Describe(ManagerProblem problem)
    {
        var cause = problem.Detail ?? Message.Of("cib-problem", $"{problem.Message:problem}");
        var text = problem.Line > 0 ? $"{problem.Message} (line {problem.Line})" : problem.Message;
        if (problem.Element is null) return cause with { Text = text };

        var place = problem.Id is null ? $"<{problem.Element}>" : $"<{problem.Element} id=\"{problem.Id}\">";
        var argument = new MessageArgument("place", place, Message.Verbatim(place));
        return new Message(cause.Code, $"{place}: {text}", [.. cause.Arguments, argument]);
    }
}
