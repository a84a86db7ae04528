using System.Diagnostics;
using System.Text;
using static Mainstay.Operations.ShellScript;

namespace Mainstay.Operations.Takeover;

/// <summary>Runs bash scripts as root on the nodes. Before the installation, ssh is the only way to them.</summary>
internal sealed class NodeShell(TakeoverRequest request, CancellationToken cancellation)
{
    private const string Ssh = "ssh -l root -o BatchMode=yes -o ConnectTimeout=15 -o ServerAliveInterval=10";
    private const int ErrorLinesMax = 8;

    // A shadow copy or a file in the caller's environment must not be taken for the cluster.
    private const string Preamble = """
        export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
        unset CIB_file CIB_shadow CIB_user MAINSTAY_API
        [ "$(id -u)" = 0 ] || { echo 'this command needs root' >&2; exit 1; }
        cd /

        """;

    /// <summary>Tells this command from others on the nodes that it has claimed.</summary>
    public string Owner { get; } = $"process {Environment.ProcessId} on {Environment.MachineName}";

    /// <summary>Starts a script. A secret belongs in its input, because all users can see the script.</summary>
    public Process Start(string node, string script)
    {
        var line = $"exec bash -ec {Quote(Preamble + script)}";
        string[] arguments = node == Environment.MachineName
            ? ["-c", line]
            : ["-c", $"exec {request.RemoteShell ?? Ssh} \"$@\"", "sh", node, line];

        // Await ends only the shell at the limit. The runner would kill its descendants too, such as the package manager.
        return ProcessRunner.StartWithoutLimit(HostProgram.Prepare("sh", arguments, paths: null));
    }

    /// <summary>Runs a script that changes nothing, and returns its output.</summary>
    public string Ask(string node, string script, byte[]? input = null)
    {
        if (cancellation.IsCancellationRequested) throw Interrupted();
        using var process = Start(node, script);
        var output = process.StandardOutput.ReadToEndAsync(CancellationToken.None);
        var error = process.StandardError.ReadToEndAsync(CancellationToken.None);
        var feeding = FeedAsync(process.StandardInput.BaseStream, input ?? []);
        Await(node, process, Task.WhenAll(output, error, feeding, process.WaitForExitAsync(CancellationToken.None)));
        return process.ExitCode == 0 ? output.Result.Trim() : throw Failure(node, process.ExitCode, error.Result);
    }

    /// <summary>Whether a command succeeds. A node that cannot be reached is a failure, not a no.</summary>
    public bool Holds(string node, string condition) =>
        Ask(node, $"if {{ {condition}\n}} >/dev/null 2>&1; then echo yes; else echo no; fi") switch
        {
            "yes" => true,
            "no" => false,
            var other => throw Noise(node, other),
        };

    public void Change(string node, string script, string input = "") =>
        Change(node, script, Encoding.UTF8.GetBytes(input));

    /// <summary>
    /// Runs a script on a claimed node. The script begins only with its whole input. It has its own session and writes
    /// to a file, so that neither Ctrl-C nor a lost connection stops the package manager halfway.
    /// </summary>
    public void Change(string node, string script, byte[] input)
    {
        var guarded = $$"""
            if [ "$(cat {{TakeoverFiles.Owner}} 2>/dev/null)" != {{Quote(Owner)}} ]; then
                echo 'the node has rebooted, or another takeover command has claimed it'
                exit 1
            fi
            {{script}}
            """;
        var detached = $$"""
            install -d -m 700 {{TakeoverFiles.Folder}} {{TakeoverFiles.RunFolder}}
            call=$(mktemp -d {{TakeoverFiles.Folder}}/call.XXXXXX)
            trap 'rm -rf "$call"' EXIT
            cat >"$call/input"
            [ "$(stat -c %s "$call/input")" = {{input.Length}} ]
            status=0
            setsid --wait flock --close {{TakeoverFiles.StepLock}} bash -ec {{Quote(guarded)}} \
                <"$call/input" >"$call/output" 2>&1 || status=$?
            cat "$call/output" >&2
            exit $status
            """;
        Ask(node, detached, input);
    }

    /// <summary>Waits for something that a script does, and gives the script up if that takes too long.</summary>
    public void Await(string node, Process process, Task task)
    {
        try
        {
            task.WaitAsync(request.Timeout, cancellation).GetAwaiter().GetResult();
        }
        catch (Exception error) when (error is TimeoutException or OperationCanceledException)
        {
            process.Kill();
            if (error is OperationCanceledException) throw Interrupted();
            throw CommandFailure.Of(
                "takeover-node-slow",
                $"a command on {node:node} has not ended within {request.Timeout.TotalSeconds:seconds} s, "
                + $"and may still run: look at the node, or raise --timeout");
        }
    }

    public static CommandFailure Noise(string node, string output) => CommandFailure.Of(
        "takeover-shell-noise",
        $"the shell on {node:node} has answered '{output:output}': "
        + $"check --remote-shell, and keep root's login scripts from printing");

    public CommandFailure Failure(string node, int status, string error)
    {
        if (cancellation.IsCancellationRequested) return Interrupted();
        var reason = string.Join('\n', error.Trim().Split('\n').TakeLast(ErrorLinesMax));
        return status == 255
            ? CommandFailure.Of(
                "takeover-unreachable",
                $"cannot reach {node:node} ({reason:reason}): the node must be up, and admit root without a password")
            : CommandFailure.Of(
                "takeover-command-failed", $"a command on {node:node} has failed ({status:status}): {reason:reason}");
    }

    private static CommandFailure Interrupted() =>
        CommandFailure.Of("takeover-interrupted", "the command was interrupted");

    private static async Task FeedAsync(Stream stream, byte[] input)
    {
        try
        {
            await stream.WriteAsync(input).ConfigureAwait(false);
            stream.Close();
        }
        catch (IOException)
        {
            // The script has ended early, and its exit status says why.
        }
    }
}
