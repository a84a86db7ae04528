using System.Xml.Linq;
using Mainstay.Cli.Tests.Api;

namespace Mainstay.Cli.Tests.Health;

/// <summary>A longer timeout must not cost the other options of an operation.</summary>
public sealed class TimeoutAdviceTests
{
    [Theory]
    [InlineData("stop", "<op id='other' name='stop' interval='0s' on-fail='block'/>", "crm configure set web.stop.timeout 57s")]
    [InlineData("monitor", "<op id='other' name='monitor' interval='60s'/>", "crm configure set web.monitor.10000ms.timeout 57s")]
    [InlineData("start", "<op id='other' name='stop' interval='0s'/>", "resource update web op start timeout=57s")]
    public void Health_replaces_no_operation_to_raise_its_timeout(string task, string operation, string command)
    {
        var cluster = new SampleCluster();
        cluster.Find("web-monitor").AddAfterSelf(XElement.Parse(operation));
        cluster.Record(task, result: 0);
        cluster.Find("web_last_0").SetAttributeValue("exec-time", 19_000);

        var finding = Assert.Single(cluster.Check().Findings, finding => finding.Code == "timeout-too-short");

        Assert.Equal($"mainstay {command}", finding.Command);
    }

    [Theory]
    [InlineData("stop interval=0s", "a.stop.timeout", "a-stop-interval-0s")]
    [InlineData("monitor interval=10s", "a.monitor.10000ms.timeout", "a-monitor-interval-10s")]
    public void The_advised_command_keeps_the_other_options(string operation, string path, string id)
    {
        using var api = new ApiConsole();
        api.Do(["resource", "op", "add", "a", .. operation.Split(' '), "on-fail=block"]);

        api.Do("crm", "configure", "set", path, "57s");

        Assert.Equal(("57s", "block"), (api.ById(id).Text("timeout"), api.ById(id).Text("on-fail")));
    }

    [Theory]
    [InlineData("timeout=57s", true)]
    [InlineData("timeout=57s on-fail=block", false)]
    public void A_preview_names_a_stop_that_no_longer_blocks(string options, bool isRisky)
    {
        using var api = new ApiConsole();
        api.Do("resource", "op", "add", "a", "stop", "on-fail=block");

        var change = PreviewTests.Change($"resource update a op stop {options}") with { CompareSafety = true };

        Assert.Equal(isRisky, api.Preview(change).Safety!.Risks.Any(risk => risk.Detail?.Code == "safety-stop-unblocked"));
    }
}
