using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks what the server of a replicated database needs for its next start. Its keeper judges the data.</summary>
internal static class DatabaseProbe
{
    public static void Check(ServiceCheck probe, ParameterProbe parameters, DatabaseEngine engine)
    {
        var server = new DatabaseParameters(probe.Question.Parameters.GetValueOrDefault).ReadServer(engine);
        parameters.BecomeUser("user");

        // The keeper creates the folder of the socket.
        probe.Created.Add(engine == DatabaseEngine.PostgreSQL ? server.Socket : Path.GetDirectoryName(server.Socket) ?? server.Socket);
        if (ListenSetting.Parse($"{server.Port}").ToPort("tcp") is { } port) probe.Ports.Add(port);
        parameters.Paths.CheckDataFolder(server.DataFolder, Need.Expected);
        if (engine != DatabaseEngine.PostgreSQL)
        {
            string[] options = server.Configuration is { } file ? [$"--defaults-file={file}"] : [];
            parameters.Programs.CheckCommand([server.Program, .. options], Need.Required);
            return;
        }

        var program = parameters.Programs.CheckProgram(server.Program, Need.Required);
        var canTest = parameters.Paths.User is not null && File.Exists(Path.Join(server.DataFolder, "PG_VERSION"));
        var known = KnownServer.PostgreSql(canTest ? program : null, server.DataFolder, server.Configuration ?? "");
        new ServerProbe(parameters.Paths, known, ParameterProbe.NoVariables).Check();
    }
}
