using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Native.Monitor;

/// <summary>
/// <c>crm_mon --external-agent</c>: runs a program for each finished operation of a resource, one after another. What it is told is in
/// <c>CRM_notify_*</c> variables.
/// </summary>
internal sealed class ExternalAgent
{
    private readonly ToolContext _context;
    private readonly string _program;
    private readonly string _recipient;
    private readonly bool _watchesFencing;
    private HashSet<string>? _known;

    /// <summary>Reads the options.</summary>
    /// <exception cref="CommandFailure">The program does not exist.</exception>
    public ExternalAgent(ToolContext context, GivenOptions options)
    {
        _context = context;
        _program = options["external-agent"] ?? "";
        _recipient = options["external-recipient"] ?? "";
        _watchesFencing = options.Has("watch-fencing");
        if (!File.Exists(_program))
        {
            throw CommandFailure.Of(
                "native-external-agent-missing",
                $"there is no program '{_program:id}' to run (--external-agent)",
                ReportCategory.NotFound,
                NativeExit.NoInput);
        }
    }

    /// <summary>The variables of everything that has happened since the last call; nothing at the first one.</summary>
    internal static IEnumerable<(string Identity, Dictionary<string, string> Variables)> Operations(XDocument cib)
    {
        foreach (var operation in cib.Descendants("lrm_rsc_op"))
        {
            var status = Number(operation, "op-status");
            if (status < 0) continue;
            var code = Number(operation, "rc-code");
            var expected = operation.Text("transition-key")?.Split(':') is [_, _, var target, ..] ? target : "0";
            var task = operation.Text("operation") ?? "";

            // A probe that finds what was expected is no event.
            if (task == "monitor" && operation.Text("interval") is null or "0" && expected == operation.Text("rc-code")) continue;
            var node = operation.Ancestors("node_state").FirstOrDefault()?.Text("uname") ?? "";
            var resource = operation.Parent?.Id() ?? "";
            var run = $"{operation.Text("operation_key")} {operation.Text("call-id")} {operation.Text("last-rc-change")}";
            yield return ($"{node} {resource} {run} {code}/{status}", new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["node"] = node,
                ["rsc"] = resource,
                ["task"] = task,
                ["desc"] = status == 0 ? ResultText.ExitStatus(code) : ResultText.Execution(status),
                ["rc"] = code.ToString(CultureInfo.InvariantCulture),
                ["target_rc"] = expected,
                ["status"] = status.ToString(CultureInfo.InvariantCulture),
            });
        }
    }

    private static int Number(XElement element, string attribute) =>
        int.TryParse(element.Text(attribute), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : -1;

    /// <summary>Runs until it is interrupted.</summary>
    public async Task FollowAsync(TimeSpan interval)
    {
        using var news = new SemaphoreSlim(1);
        var listening = ListenAsync(news, interval);
        try
        {
            while (true)
            {
                // What the manager does not tell in time is found at the next look.
                await news.WaitAsync(interval, _context.Cancellation);
                foreach (var variables in Look()) await TellAsync(variables);
            }
        }
        catch (OperationCanceledException)
        {
            await listening;
        }
    }

    /// <summary>Lets the other side look as soon as something has happened.</summary>
    private async Task ListenAsync(SemaphoreSlim news, TimeSpan interval)
    {
        var client = new ManagerClient(LocalManager.SocketPath(_context), _context.Environment("CIB_user"));
        while (!_context.Cancellation.IsCancellationRequested)
        {
            try
            {
                await foreach (var item in client.EventsAsync(_context.Cancellation))
                {
                    if (item.Kind is "resource" or "fencing" && news.CurrentCount == 0) news.Release();
                }
            }
            catch (Exception exception) when (exception is ManagerException or OperationCanceledException)
            {
                // It may be starting again.
            }

            await Task.Delay(interval, _context.Cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private List<Dictionary<string, string>> Look()
    {
        List<(string Identity, Dictionary<string, string> Variables)> present;
        try
        {
            present = [.. Operations(new CibLiveSource(_context, user: null).Read())];
            if (_watchesFencing)
            {
                present.AddRange(LocalManager.Ask(_context, static (client, token) => client.GetFencingHistoryAsync(token))
                    .Where(static item => item.State is "success" or "failed")
                    .Reverse()
                    .Select(Fencing));
            }
        }
        catch (CommandFailure)
        {
            return [];
        }

        var known = _known;
        _known = [with(StringComparer.Ordinal), .. present.Select(item => item.Identity)];
        return known is null ? [] : [.. present.Where(item => known.Add(item.Identity)).Select(item => item.Variables)];
    }

    private static (string Identity, Dictionary<string, string> Variables) Fencing(FencingEvent item) =>
        ($"fencing {item.Id}", new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["node"] = item.Target,
            ["rsc"] = "",
            ["task"] = "st_notify_fence",
            ["desc"] = $"Operation {item.Action} of {item.Target}: {(item.State == "success" ? "OK" : item.ExitReason)}",
            ["rc"] = item.State == "success" ? "0" : "1",
            ["target_rc"] = "0",
            ["status"] = item.State == "success" ? "0" : "4",
        });

    private async Task TellAsync(Dictionary<string, string> variables)
    {
        var start = new ProcessStartInfo(_program) { UseShellExecute = false };
        start.Environment["CRM_notify_recipient"] = _recipient;
        foreach (var (name, value) in variables) start.Environment["CRM_notify_" + name] = value;
        try
        {
            // The program is the user's own, and may finish its work after crm_mon has ended.
            using var process = ProcessRunner.StartWithoutLimit(start);
            await process.WaitForExitAsync(_context.Cancellation);
        }
        catch (Win32Exception exception)
        {
            _context.Error.WriteLine($"crm_mon: {_program} cannot be run: {exception.Message}");
        }
    }
}
