using System.Text;
using Mainstay.Operations.Diagnosis;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>The options <c>-p</c> and <c>-L</c> of <c>crm_report</c>.</summary>
public sealed class ReportExtrasTests
{
    [Fact]
    public void A_named_secret_leaves_the_configuration_the_logs_and_the_analysis()
    {
        var extras = ReportExtras.Of(logFiles: [], secretNames: ["login.* pin"], soughtLines: ["refused"]);
        var files = extras.ApplyTo(
        [
            new("n1/manager.log", "started\nrefused operator7 with pin=42 port=80\n"u8.ToArray()),
            new("n2/cib.xml", "<cib><configuration><nvpair id='a' name='login_name' value='operator7'/></configuration></cib>"u8.ToArray()),
        ]);

        var texts = files.ToDictionary(file => file.Key, file => Encoding.UTF8.GetString(file.Value));
        Assert.Equal("n1/manager.log: refused ****** with pin=****** port=80\n", texts["analysis.txt"]);
        Assert.All(texts.Values, text => Assert.DoesNotContain("operator7", text));
    }
}
