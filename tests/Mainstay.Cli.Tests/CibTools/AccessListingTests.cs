using Mainstay.Cli.Commands.Native.Documents;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.CibTools;

/// <summary><c>cibadmin --show-access</c>, in the forms of the reference's.</summary>
public sealed class AccessListingTests : IDisposable
{
    private const string Cib = """
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="5" num_updates="0">
          <configuration>
            <crm_config/>
            <nodes/>
            <resources>
              <primitive id="db" class="lsb" type="db">
                <instance_attributes id="i">
                  <nvpair id="pw" name="passwd" value="a&quot;b"/>
                </instance_attributes>
              </primitive>
            </resources>
            <constraints/>
            <acls>
              <acl_role id="r">
                <acl_permission id="r1" kind="read" xpath="/cib"/>
                <acl_permission id="r2" kind="write" xpath="//primitive"/>
                <acl_permission id="r3" kind="deny" xpath="//nvpair"/>
              </acl_role>
              <acl_target id="joe"><role id="r"/></acl_target>
            </acls>
          </configuration>
          <status/>
        </cib>
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-access-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Marks_stand_where_access_changes()
    {
        Assert.Equal(
            """
            <!-- ACLs as evaluated for user joe -->
            vvv---[ READABLE ]---vvv
            <resources>
              
              vvv---[ WRITABLE ]---vvv
              <primitive id="db" class="lsb" type="db">
                <instance_attributes id="i">
                  
                  vvv---[ ~DENIED~ ]---vvv
                  <nvpair id="pw" name="passwd" value="a&quot;b"/>
                </instance_attributes>
              </primitive>
            </resources>

            """,
            Run(0, "-Q", "--show-access", "-U", "joe", "-o", "resources"));
        Assert.Equal(
            """
            <!-- ACLs as evaluated for user joe -->
            <pcmk-access-writable:instance_attributes id="i" xmlns:pcmk-access-writable="http://clusterlabs.org/ns/pacemaker/access/writable" xmlns:pcmk-access-denied="http://clusterlabs.org/ns/pacemaker/access/denied">
              <pcmk-access-denied:nvpair id="pw" name="passwd" value="a&quot;b"/>
            </pcmk-access-writable:instance_attributes>

            """,
            Run(0, "--show-access=namespace", "-U", "joe", "-A", "//instance_attributes"));
        Assert.Equal(
            "<!-- ACLs as evaluated for user joe -->\n\u001b[31m<nvpair id=\"pw\" name=\"passwd\" value=\"a&quot;b\"/>\u001b[0m\n",
            Run(0, "--show-access=color", "-U", "joe", "-A", "//nvpair"));
    }

    [Fact]
    public void Who_is_shown_must_be_named_and_limited()
    {
        Run(64, "--show-access");
        Run(64, "--show-access=rainbow", "-U", "joe");
        Run(78, "--show-access", "-U", "root");
        Run(105, "--show-access", "-U", "joe", "-A", "//alert");
        Run(70, "--show-access", "-U", "joe", "-A", "//[");
    }

    private string Run(int expected, params string[] args)
    {
        var file = Path.Combine(_folder.FullName, "cib.xml");
        File.WriteAllText(file, Cib);
        using var stdout = new StringWriter();
        using var stderr = new StringWriter();
        using var stdin = new StringReader(string.Empty);
        var context = new ToolContext("cibadmin", stdout, stderr, stdin, name => name == "CIB_file" ? file : null, TerminalFacts.Plain);
        Assert.Equal(expected, new CibAdminTool().Run(context, args));
        return stdout.ToString();
    }
}
