using System.Net;
using Mainstay.Agents;
using Mainstay.Agents.BuiltIn;
using Mainstay.Hosts.Setup;

namespace Mainstay.Cli.Commands.Agents;

/// <summary>
/// <c>mainstay agent-service</c>: the processes that <c>ocf:mainstay:HttpServer</c> and the agents for checks start.
/// </summary>
internal sealed class AgentServiceTool : ITool
{
    private const int UsageError = 64;

    private const string Usage =
        "usage: mainstay agent-service http --ip ADDRESS --port PORT --state FILE [--node NAME] [--resource ID]\n"
        + "       mainstay agent-service check --seconds N [--ip ADDRESS] <URL\n"
        + "       mainstay agent-service run --seconds N [--ip ADDRESS] <COMMAND\n";

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        string[] known = ["ip", "port", "state", "node", "resource", "seconds"];
        var options = OptionReader.Read([.. known.Select(name => Option.Valued(name))], args);
        if (options is { Rest: ["check" or "run"], Error: null } && ushort.TryParse(options["seconds"], out var seconds))
        {
            var subject = InputFile.ReadLine(context) ?? "";
            var check = options.Rest[0] == "run"
                ? new CommandCheck(subject, options["ip"], seconds).RunAsync(context.Clock)
                : new UrlCheck(subject, options["ip"], seconds).RunAsync(context.Clock);
            return Report(context, check.GetAwaiter().GetResult());
        }

        if (options is not { Rest: ["http"], Error: null })
        {
            context.Error.Write(Usage);
            return UsageError;
        }

        var (problem, state) = ("", options["state"]);
        if (!IPAddress.TryParse(options["ip"] ?? "127.0.0.1", out var ip))
            problem = $"--ip \"{options["ip"]}\" is not an address";
        if (!ushort.TryParse(options["port"], out var port) || port == 0)
            problem = "--port must be a number from 1 to 65535";
        if (state is null) problem = "--state is missing";
        if (problem.Length > 0)
        {
            context.Error.Write($"{problem}\n{Usage}");
            return UsageError;
        }

        var service = new HttpServiceOptions(
            new IPEndPoint(ip!, port),
            state!,
            options["node"] ?? System.Environment.MachineName,
            options["resource"] ?? string.Empty);
        return HttpService.RunAsync(service, context.Cancellation).GetAwaiter().GetResult();
    }

    private static int Report(ToolContext context, UrlVerdict verdict)
    {
        if (verdict.Problem is not { } problem) return 0;
        (verdict.IsUnknown ? context.Error : context.Out).WriteLine(problem);
        return verdict.IsUnknown ? OcfExitCode.NotInstalled : OcfExitCode.NotRunning;
    }
}
