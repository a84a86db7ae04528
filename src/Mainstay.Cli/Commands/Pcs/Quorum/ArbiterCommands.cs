using Mainstay.Hosts;
using Mainstay.Operations.Quorum;

namespace Mainstay.Cli.Commands.Pcs.Quorum;

/// <summary><c>qdevice ...</c>: this host as the arbiter of other clusters (spec/cli-pcs.md section 12).</summary>
internal static class ArbiterCommands
{
    private const string Tool = "corosync-qnetd-tool";

    /// <summary><c>qdevice status net [--full] [CLUSTER]</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        var more = session.Options.Has("full") ? "v" : "";
        string[] list = args switch { [] => ["-l" + more], [var cluster] => ["-l" + more, "-c", cluster], _ => throw new UsageFailure() };
        session.Out.Write(Ask(session, "-s" + more) + Ask(session, list));
        return 0;
    }

    private static string Ask(PcsSession session, params string[] words) =>
        session.Peers.Local.Tool([Tool, .. words]).OrFail("Asking the arbiter");

    /// <summary><c>qdevice setup model net</c>.</summary>
    public static int SetUp(PcsSession session, IReadOnlyList<string> args)
    {
        var database = NssDatabase.OfArbiter(session.Paths);
        var daemon = session.Peers.Local.Qnetd;
        if (database.Exists)
        {
            throw CommandFailure.Of("arbiter-initialized-already", "Quorum device 'net' has been already initialized");
        }

        database.CreateArbiter();
        session.Emit(Report.Info("arbiter-initialized", "Quorum device 'net' initialized"));
        if (session.Options.Has("enable")) daemon.SetEnabled(isEnabled: true);
        if (session.Options.Has("start")) daemon.Start();
        return 0;
    }

    /// <summary><c>qdevice start|stop|kill|enable|disable|destroy net</c>.</summary>
    public static int Control(PcsSession session, IReadOnlyList<string> args)
    {
        var verb = session.Options.Words[1];
        var daemon = session.Peers.Local.Qnetd;
        if (verb is "stop" or "destroy" && daemon.IsRunning && !session.Options.Force)
        {
            var clusters = QuorumDaemon.Find(session.Paths, "qnetd").ListClusters();
            if (clusters.Count > 0)
            {
                session.Overridable(Report.Error(
                    "arbiter-in-use",
                    $"Quorum device is currently being used by "
                    + $"{OptionNames.Quoted(clusters):clusters}"));
            }
        }

        if (verb == "start") daemon.Start();
        if (verb == "kill") daemon.Kill();
        if (verb is "stop" or "destroy") daemon.Stop();
        if (verb is "enable" or "disable" or "destroy") daemon.SetEnabled(verb == "enable");
        if (verb != "destroy") return 0;
        HostFile.Delete(NssDatabase.OfArbiter(session.Paths).Folder);
        HostFile.Delete(session.Paths.ArbiterDir);
        return 0;
    }

    private static byte[] ReadData(PcsSession session) =>
        HostCall.Decode(InputFile.ReadText(session.Context, InputFile.StandardInput), "standard input");

    /// <summary>What automation does by itself to give a node its certificate; the data comes in base64 on standard input.</summary>
    public static int Client(PcsSession session, IReadOnlyList<string> args)
    {
        session.Hosts.RefuseDuringRoutine();
        var database = NssDatabase.OfClient(session.Paths);
        switch (session.Options.Words[2])
        {
            case "destroy": HostFile.Delete(database.Folder); break;
            case "setup": database.CreateClient(ReadData(session)); break;
            default: database.Import(ReadData(session)); break;
        }

        return 0;
    }
}
