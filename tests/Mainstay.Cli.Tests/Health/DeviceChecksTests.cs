using Mainstay.Agents;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Health;

/// <summary>When a node logs in to a fence device. The agent is a real program that notes its actions.</summary>
public sealed class DeviceChecksTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-checks-");
    private readonly SampleCluster _cluster = new();
    private readonly Dictionary<string, string> _environment = [];
    private int _loginsUntilLoss = int.MaxValue;

    public DeviceChecksTests()
    {
        _environment["MAINSTAY_RUN_DIR"] = _folder.FullName;
        _environment["MAINSTAY_COROSYNC_CONF"] = PathOf("corosync.conf");
        _cluster.Set("power-set", "pcmk_host_list", "n1 n2 n3");
        _cluster.Set("power-set", "pcmk_status_retries", "1");
        File.WriteAllText(PathOf("actions"), "");
        File.WriteAllText(PathOf("fence_test"), $"""
            #!/bin/sh
            action=$(sed -n 's/^action=//p')
            echo "$action" >>{PathOf("actions")}
            case $action in
            metadata) echo "<resource-agent name='fence_test'><parameters/><actions><action name='status'/></actions></resource-agent>" ;;
            status) [ ! -e {PathOf("off")} ] || exit 2 ;;
            monitor) [ ! -e {PathOf("refusal")} ] || ! cat {PathOf("refusal")} >&2 ;;
            esac
            """);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(PathOf("fence_test"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    private string[] Actions => File.ReadAllLines(PathOf("actions"));

    private int Logins => Actions.Count(action => action == "monitor");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_device_is_checked_daily_and_after_a_change_without_switching_anything()
    {
        Assert.Null(Assert.Single(RunAt(hours: 0)).Problem);
        RunAt(hours: 23);
        Assert.Equal(1, Logins);

        RunAt(hours: 24);
        Assert.Equal(2, Logins);

        _cluster.Set("power-set", "ip", "192.0.2.1");
        Assert.Empty(RunAt(hours: 24, DeviceCheckScope.None));
        RunAt(hours: 24);
        Assert.Equal(3, Logins);
        Assert.Empty(Actions.Except(["metadata", "monitor", "status"]));
    }

    [Fact]
    public void A_device_that_takes_a_running_node_for_off_fails_and_is_tried_again_after_an_hour()
    {
        File.WriteAllText(PathOf("off"), "");
        Assert.Contains("reports that n2 is off, but it runs", Assert.Single(RunAt(hours: 0)).Problem?.Text);

        File.Delete(PathOf("off"));
        Assert.NotNull(Assert.Single(RunAt(hours: 0.9)).Problem);
        Assert.Null(Assert.Single(RunAt(hours: 1)).Problem);
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(-3, false)]
    [InlineData(600, false)]
    public void A_check_is_repeated_if_it_has_found_a_node_off_just_before_its_loss(int secondsUntilFencing, bool isRepeated)
    {
        File.WriteAllText(PathOf("off"), "");
        RunAt(hours: 0);
        File.Delete(PathOf("off"));
        _cluster.Fencing.Add(new()
        {
            Id = "1",
            Target = "n2",
            Action = "reboot",
            Origin = "n1",
            Client = "mainstay-manager",
            State = "success",
            Requested = (SampleCluster.Start / 1000) + secondsUntilFencing,
        });

        Assert.Equal(isRepeated, Assert.Single(RunAt(hours: 0.5)).Problem is null);
    }

    [Fact]
    public void A_refused_login_is_tried_once_and_then_ever_more_rarely()
    {
        File.WriteAllText(PathOf("refusal"), "refused\n");
        var logins = new List<int>();
        for (var hour = 0; hour < 8; hour++)
        {
            RunAt(hour);
            logins.Add(Logins);
        }

        Assert.Equal([1, 2, 2, 3, 3, 3, 3, 4], logins);
    }

    [Fact]
    public void No_check_competes_with_a_real_fencing()
    {
        _cluster.Record("stop", result: 1);

        Assert.Empty(RunAt(hours: 0, DeviceCheckScope.All));
        Assert.Empty(Actions);
    }

    [Fact]
    public void An_interval_of_zero_leaves_only_the_explicit_check()
    {
        _environment["MAINSTAY_DEVICE_CHECK_HOURS"] = "0";

        Assert.Empty(RunAt(hours: 0));
        Assert.Single(RunAt(hours: 0, DeviceCheckScope.All));
        Assert.Single(RunAt(hours: 23));
        Assert.Empty(RunAt(hours: 25));
    }

    [Fact]
    public void A_check_ends_without_a_result_when_a_node_is_lost()
    {
        _loginsUntilLoss = 1;

        Assert.Empty(RunAt(hours: 0));
        Assert.Equal(1, Logins);
        Assert.DoesNotContain("status", Actions);
    }

    [Fact]
    public void A_password_in_the_error_of_an_agent_is_masked()
    {
        _cluster.Set("power-set", "password", "Tr0ub4dor");
        _cluster.Set("power-set", "pcmk_monitor_retries", "1");
        File.WriteAllText(PathOf("refusal"), "login with Tr0ub4dor refused\n");

        Assert.Contains("login with ****** refused", Assert.Single(RunAt(hours: 0)).Problem?.Text);
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);

    private List<DeviceCheck> RunAt(double hours, DeviceCheckScope scope = DeviceCheckScope.Due)
    {
        var context = new ToolContext(
            "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _environment.GetValueOrDefault, TerminalFacts.Plain)
        {
            StandIns = [new AgentOptions { NodeName = "n1", FenceDirectories = [_folder.FullName] }],
            Clock = RecordingTime.StoppedAt(DateTimeOffset.FromUnixTimeMilliseconds(SampleCluster.Start).AddHours(hours)),
        };
        var checks = new DeviceChecks(context, _cluster.Facts, _cluster.Hosts["n1"].Inspection!.Digests);
        checks.Run(scope, () => Logins < _loginsUntilLoss);
        return checks.Results;
    }
}
