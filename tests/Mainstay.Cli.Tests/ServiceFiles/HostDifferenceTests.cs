using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Cli.Tests.ServiceFiles;

/// <summary>What a service needs of the files that belong to each host.</summary>
public sealed class HostDifferenceTests
{
    private const string Anna = "anna:x:1000:1000::/home/anna:/bin/sh";

    private static readonly ResolvedName s_stock = new("stock", "10.0.0.9");

    [Fact]
    public void Only_people_with_an_allowed_shell_and_a_password_count_as_logins()
    {
        string[] passwd = ["root:x:0:0::/root:/bin/sh", Anna, "ben:x:1001:1001::/:/bin/zsh", "joe:x:1002:1002::/:/bin/sh", "+"];
        string[] shadow = ["anna:$y$hash:20000::::::", "joe:!:20000::::::", ""];

        Assert.Equal([new LoginAccount("anna", HasHome: true)], LoginAccounts.Usable(passwd, shadow, ["", "/bin/sh"], _ => true));
    }

    [Theory]
    [InlineData("anna:$y$other:20000:", true, null)]
    [InlineData("anna:$y$other:19999:", true, null)]
    [InlineData("anna:$y$other:20000:", false, "files-login-home")]
    [InlineData("anna:!:20000:", true, "files-login-missing")]
    public void A_person_needs_a_home_and_any_password(string shadow, bool hasHome, string? problem)
    {
        var standby = LoginAccounts.Usable([Anna], [shadow], ["/bin/sh"], _ => hasHome);

        Assert.Equal(problem, LoginAccounts.Compare([new LoginAccount("anna", HasHome: true)], standby).SingleOrDefault()?.Code);
    }

    [Fact]
    public void Only_the_names_of_other_hosts_that_a_setting_uses_count()
    {
        var hosts = new HostNames("10.0.0.1 n1\n10.0.0.9\tstock # shop\n10.0.0.8 server unused\nnonsense here\n");

        Assert.Equal([s_stock], hosts.UsedBy(["server http://stock:80/shop;", "name n1", "peer here"], address => address == "10.0.0.1"));
    }

    [Theory]
    [InlineData("10.0.0.9 STOCK", null, true)]
    [InlineData("10.0.0.7 stock", "10.0.0.9", false)]
    [InlineData("", "10.0.0.9", true)]
    [InlineData("", null, false)]
    public void A_standby_must_resolve_a_name_alike(string hosts, string? ofDns, bool isAlike) =>
        Assert.Equal(isAlike ? [] : [s_stock], new HostNames(hosts).Unlike([s_stock], _ => false, _ => ofDns is null ? [] : [ofDns]));

    [Fact]
    public void A_log_folder_that_only_the_standby_has_closed_is_a_problem()
    {
        var model = new FileReport(new FileSnapshot(FileList.Empty, [], []), Revision: null, Edited: [], Unnoted: []);
        var closed = model with { Denied = [new DeniedAccess("shop", "/var/log/shop") { IsWrite = true }] };

        Assert.Equal("files-write-denied", Assert.Single(new FileComparison(model, closed).Problems).Code);
        Assert.Empty(new FileComparison(closed, closed).Problems);
    }
}
