using System.Diagnostics;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// Holds a lock on each node for as long as this process lives. If this host dies, the nodes miss its heartbeat and
/// give the lock up. A command that has lost its lock to another one can change nothing, since it is not the owner.
/// </summary>
internal sealed class NodeClaims(NodeShell shell, TimeProvider clock) : IDisposable
{
    private const int LapseSeconds = 30;
    private static readonly TimeSpan s_heartbeat = TimeSpan.FromSeconds(3);

    private readonly List<(Process Holder, ITimer Heartbeat)> _claims = [];

    public void Add(string node)
    {
        var holder = shell.Start(node, $$"""
            install -d -m 700 {{TakeoverFiles.RunFolder}}
            exec 9>{{TakeoverFiles.CommandLock}}
            flock --wait 2 9 || { echo "busy $(cat {{TakeoverFiles.Owner}})"; exit; }
            echo {{ShellScript.Quote(shell.Owner)}} >{{TakeoverFiles.Owner}}
            flock {{TakeoverFiles.StepLock}} true
            echo claimed
            while read -r -t {{LapseSeconds}}; do :; done
            """);
        var input = holder.StandardInput.BaseStream;
        _claims.Add((holder, clock.CreateTimer(_ => Beat(input), state: null, s_heartbeat, s_heartbeat)));
        var error = holder.StandardError.ReadToEndAsync();
        var answer = holder.StandardOutput.ReadLineAsync();
        shell.Await(node, holder, answer);
        switch (answer.Result?.Split(' ', 2))
        {
            case ["claimed"]:
                return;
            case ["busy", var owner]:
                throw CommandFailure.Of(
                    "takeover-busy",
                    $"another takeover command ({owner:owner}) is at work on {node:node}: wait for it; "
                    + $"if its host has died, try again in {LapseSeconds:seconds} s");
            case null:
                shell.Await(node, holder, Task.WhenAll(error, holder.WaitForExitAsync()));
                if (holder.ExitCode == 0) throw NodeShell.Noise(node, error.Result);
                throw shell.Failure(node, holder.ExitCode, error.Result);
            default:
                throw NodeShell.Noise(node, answer.Result);
        }
    }

    public void Dispose()
    {
        foreach (var (holder, heartbeat) in _claims)
        {
            heartbeat.Dispose();
            holder.StandardInput.BaseStream.Close();
            if (!holder.WaitForExit(s_heartbeat)) holder.Kill();
            holder.Dispose();
        }

        _claims.Clear();
    }

    private static void Beat(Stream input)
    {
        try
        {
            input.WriteByte((byte)'\n');
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException)
        {
            // The next command for this node reports that it is gone.
        }
    }
}
