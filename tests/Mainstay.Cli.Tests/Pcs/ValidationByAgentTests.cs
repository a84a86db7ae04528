using Mainstay.Agents;
using Mainstay.Cli.Tests.Crm;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary><c>--agent-validation</c> with an agent that is a real script.</summary>
public sealed class ValidationByAgentTests : IDisposable
{
    private const string Script = """
        #!/bin/sh
        case $1 in
        meta-data) echo '<resource-agent name="Picky"><version>1.0</version><parameters>
            <parameter name="colour"><content type="string"/></parameter><parameter name="size"><content type="string"/></parameter>
            </parameters><actions><action name="validate-all" timeout="5s"/></actions></resource-agent>' ;;
        validate-all) [ "$OCF_RESKEY_colour" = red ] || { echo "ocf-exit-reason:only red will do" >&2; exit 6; } ;;
        esac
        """;

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("mainstay-agents-");
    private readonly CrmConsole _tools;

    public ValidationByAgentTests()
    {
        var agent = Path.Combine(_root.CreateSubdirectory("resource.d/test").FullName, "Picky");
        File.WriteAllText(agent, Script);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(agent, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        _tools = new CrmConsole { Agents = new AgentOptions { NodeName = "n1", OcfRoot = _root.FullName } };
        _tools.Do("pcs resource create p ocf:test:Picky colour=red --agent-validation");
    }

    public void Dispose()
    {
        _tools.Dispose();
        _root.Delete(recursive: true);
    }

    [Fact]
    public void An_update_that_the_agent_refuses_changes_nothing()
    {
        Assert.Equal(1, _tools.Run("pcs resource update p colour=blue --agent-validation"));
        Assert.Contains("only red will do, use --force to override", _tools.Error);
        Assert.DoesNotContain("blue", _tools.Configuration.ToString());
    }

    [Fact]
    public void A_resource_that_the_agent_refused_before_can_be_updated()
    {
        _tools.Do("pcs resource update p colour=blue");

        _tools.Do("pcs resource update p size=large --agent-validation");
        Assert.Contains("misconfigured before the update", _tools.Error);
        Assert.Contains("large", _tools.Configuration.ToString());

        _tools.Do("pcs resource update p colour=red --agent-validation");
        Assert.Equal("", _tools.Error);
    }
}
