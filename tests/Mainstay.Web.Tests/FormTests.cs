using Mainstay.Testing;
using Mainstay.Web.Forms;

namespace Mainstay.Web.Tests;

/// <summary>What the forms ask for is given to the real commands.</summary>
public sealed class FormTests : IDisposable
{
    private const string Disk = "device=/dev/sdx|directory=/srv/my data";
    private static readonly Words s_words = new("en");
    private readonly FileCluster _cluster = new();

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData("web", "address=192.0.2.10/24|server=nginx", "www-address www-server")]
    [InlineData("web", "address=192.0.2.10|configfile=/etc/x.conf", "www-address www-server")]
    [InlineData("filesystem", Disk, "data")]
    [InlineData("nfs", Disk + "|address=192.0.2.10/24|clientspec=192.0.2.0/24", "nfs-disk nfs-server nfs-tracker nfs-export nfs-address")]
    [InlineData("database", "address=192.0.2.10/24", "db-server db-address")]
    [InlineData("fencing", "id=bmc|node=n1|parameter:ip=192.0.2.1|parameter:password=a b", "bmc")]
    [InlineData("fencing", "id=pdu|kind=fence_apc_snmp|targets=n1:3 n2|parameter:ip=192.0.2.1", "pdu")]
    public async Task A_wizard_and_its_file_make_the_same(string wizard, string answers, string started)
    {
        SkipWithoutAgents();
        var state = await _cluster.Client.GetAsync<ClusterView>("/state");
        var services = new ServiceForms(s_words, state);
        ChangeForm[] forms = [services.WebServer(), services.FileSystem(), services.Nfs(), services.Database(), new FencingForms(s_words, state).Device()];
        var preview = await ApplyAsync(forms.First(form => form.FileName == wizard + ".crm"), answers);
        Assert.Equal(started.Split(' '), preview.Moves.Where(move => move.Action == "start").Select(move => move.Subject).Distinct());

        using var other = new FileCluster();
        other.Apply(preview.File!);
        Assert.Equal(_cluster.Text, other.Text);
        Assert.Equal("No change\n", other.Apply(preview.File!));
    }

    [Theory]
    [InlineData("web", "address=10.77.0.100/24|server=nginx")]
    [InlineData("filesystem", "device=none|directory=/srv/my data|fstype=tmpfs")]
    [InlineData("database", "address=10.77.0.101/24|programs=/usr/lib/postgresql/15/bin")]
    public async Task The_files_that_the_lab_starts_are_the_wizards(string wizard, string answers)
    {
        SkipWithoutAgents();
        var services = new ServiceForms(s_words, await _cluster.Client.GetAsync<ClusterView>("/state"));
        var preview = await ApplyAsync(new[] { services.WebServer(), services.FileSystem(), services.Database() }.First(form => form.FileName == wizard + ".crm"), answers);
        var file = Path.Combine(Repository.Root, "tests", "Mainstay.Lab.Tests", "Hosts", "Scripts", $"wizard-{wizard}.crm");
        Assert.Equal(await File.ReadAllTextAsync(file), preview.File);
    }

    [Fact]
    public void The_NFS_server_that_the_VM_fixture_starts_is_the_wizards()
    {
        var form = new ServiceForms(s_words, new ClusterView()).Nfs();
        var values = Filled(form, "device=/dev/vdc|directory=/mnt/data|address=$VIP/24|clientspec=10.77.0.0/24");
        var commands = form.Change(values).Steps!.Select(step => $"pcs {step.Command} {string.Join(' ', step.Arguments!)}");

        var fixture = File.ReadLines(Path.Combine(Repository.Root, "lab", "fixtures", "vm-nfs.pcs"));
        Assert.Equal(commands, fixture.Where(IsOfTheGroup).Select(line => line.Replace(" --force", "", StringComparison.Ordinal)));

        static bool IsOfTheGroup(string line) =>
            line.StartsWith("pcs ", StringComparison.Ordinal) && line.Contains(" nfs-", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("192.0.2.10/24", "192.0.2.10")]
    [InlineData("2001:db8::10/64", "2001-db8--10")]
    public void The_scope_of_an_NFS_server_is_its_address_as_a_host_name(string address, string scope)
    {
        var form = new ServiceForms(s_words, new ClusterView()).Nfs();
        var steps = form.Change(Filled(form, $"{Disk}|address={address}|clientspec=*")).Steps!;
        Assert.Contains("nfs_server_scope=" + scope, steps.SelectMany(step => step.Arguments!));
    }

    [Theory]
    [InlineData("fence_ipmilan")]
    [InlineData("fence_redfish")]
    public async Task A_management_board_fences_only_the_node_that_is_chosen_for_it(string kind)
    {
        var form = new FencingForms(s_words, await _cluster.Client.GetAsync<ClusterView>("/state")).Device();
        Assert.True(form.Fields(Filled(form, "kind=" + kind)).Single(field => field.Name == "node").IsRequired);
        Assert.Equal("", Filled(form, "")["node"]);
        Assert.Equal(["bmc", kind, "pcmk_host_list=n2"], form.Change(Filled(form, $"id=bmc|kind={kind}|node=n2")).Steps![0].Arguments);
    }

    [Fact]
    public async Task The_parameters_that_a_kind_of_device_asks_for_are_its_agents()
    {
        SkipWithoutAgents();
        var form = new FencingForms(s_words, new ClusterView()).Device();
        foreach (var kind in form.Fields(new FormValues(form.Initial)).First(field => field.Name == "kind").Choices!.SkipLast(1))
        {
            var values = new FormValues(form.Initial) { ["kind"] = kind };
            var known = (await _cluster.Client.GetAsync<AgentView>("/agents/" + form.Agent!(values))).Parameters.Select(one => FormValues.Parameter + one.Name);
            Assert.Empty(form.Fields(values).Select(field => field.Name).Except(["id", "kind", "node", "targets", .. known]));
        }
    }

    [Theory]
    [InlineData("type=location|rsc=g|node=n1|score=-5", "score=7", "location c g 7: n1")]
    [InlineData("type=rule|rsc=g|expression=#uname eq n1 or x gt integer 1", "score=7", "rule 7: #uname eq n1 or")]
    [InlineData("type=rule|rsc=g|expression=date gt 2030-01-01", "expression=rack eq \"a b\"", "rule rack eq \"a b\"")]
    [InlineData("type=colocation|rsc=g|with-rsc=power", "score=-INFINITY", "colocation c -inf: g power")]
    [InlineData("type=order|first=power|then=g|kind=Optional", "then-action=stop|symmetrical=false", "order c Optional: power:start g:stop symmetrical=false")]
    [InlineData("type=rsc_ticket|rsc=g|ticket=site", "loss-policy=fence", "rsc_ticket c site: g loss-policy=fence")]
    public async Task A_constraint_is_made_opened_without_a_change_and_edited(string made, string edited, string expected)
    {
        var forms = new ConstraintForms(s_words, await _cluster.Client.GetAsync<ClusterView>("/state"));
        await ApplyAsync(forms.Create(), "id=c|" + made);
        var form = forms.Edit((await _cluster.Client.GetAsync<ConfigurationView>("/configuration")).Objects.First(one => one.Id == "c"));
        Assert.Equal("", (await ApplyAsync(form, "")).Difference);
        await ApplyAsync(form, edited);
        Assert.Contains(expected, _cluster.Text);
    }

    [Theory]
    [InlineData("location c g resource-discovery=never 5: n1")]
    [InlineData("location c /^a/ 5: n1")]
    [InlineData("location c g rule 5: rack eq r{other}")]
    [InlineData("order c Mandatory: power a b")]
    [InlineData("colocation c inf: g power node-attribute=rack")]
    public async Task A_constraint_with_more_than_the_fields_is_edited_as_text(string definition)
    {
        _cluster.Apply(definition);
        var constraint = (await _cluster.Client.GetAsync<ConfigurationView>("/configuration")).Objects.First(one => one.Id == "c");
        var form = new ConstraintForms(s_words, new ClusterView()).Edit(constraint);
        Assert.Equal("", (await ApplyAsync(form, "")).Difference);
    }

    [Fact]
    public async Task The_other_forms_make_what_they_say()
    {
        var state = await _cluster.Client.GetAsync<ClusterView>("/state");
        var (settings, resources) = (new SettingForms(s_words, state), new ResourceForms(s_words, state));
        var option = (await _cluster.Client.GetAsync<OptionsView>("/options")).OperationDefaults.First(one => one.Name == "timeout");
        (ChangeForm Form, string Answers, string Expected)[] cases =
        [
            (settings.Option("resource op defaults update", option), "value=45s", "timeout=45s"),
            (settings.Alert(), "id=snmp|path=/bin/true|value=host|options=a=1\nb=2 3", "b=\"2 3\""),
            (settings.Recipient("snmp"), "value=other", "other"),
            (settings.Permission(["r"]), "role=new|what=/cib/status", "role new"),
            (settings.Permission(["new"]), "role=new|right=write|what=g", "write ref:g"),
            (settings.Holder(["r"], []), "kind=group|id=ops|role=r", "<acl_group id=\"ops\""),
            (new FencingForms(s_words, state).Level(), "node=n1|devices=power", "n1: power"),
            (new HostForms(s_words, state).Attributes(state.Nodes[1]), "capacity=cpu=4", "cpu=4"),
            (resources.Create(), "id=c|agent=ocf:mainstay:Dummy|group=g", "group g a b c"),
            (resources.Create(), "id=d|agent=ocf:mainstay:Dummy|kind=clone|parameter:fake=x", "clone d-clone d"),
            (resources.Ban(state.Resources[1]), "lifetime=PT30M", "cli-ban-g-on-n2"),
        ];
        foreach (var (form, answers, expected) in cases)
        {
            await ApplyAsync(form, answers);
            Assert.Contains(expected, _cluster.Text);
        }
    }

    [Fact]
    public async Task The_forms_for_hosts_are_commands_that_the_api_takes()
    {
        var forms = new HostForms(s_words, new ClusterView());
        (ChangeForm Form, string Answers, string Commands)[] cases =
        [
            (forms.Setup(), "id=c|nodes=n1 10.0.0.1 10.1.0.1\r\nn2|password=p w",
                "pcs host auth n1 addr=10.0.0.1 n2 -u hacluster\npcs cluster setup c n1 addr=10.0.0.1 addr=10.1.0.1 n2 --start --wait --enable\n"),
            (forms.AddNode(), "id=n3|addresses=10.0.0.3", "pcs cluster node add n3 addr=10.0.0.3 --start --wait --enable\n"),
            (forms.QuorumDevice(), "host=q", "pcs quorum device add model net host=q algorithm=ffsplit\n"),
            (forms.Confirm("n1"), "", "pcs stonith confirm n1 --yes\n"),
        ];
        foreach (var (form, answers, commands) in cases) Assert.Equal(commands, (await _cluster.Client.PreviewAsync(form.Change(Filled(form, answers)))).Pcs);
    }

    private static FormValues Filled(ChangeForm form, string answers)
    {
        var values = new FormValues(form.Initial);
        foreach (var pair in answers.Split('|', StringSplitOptions.RemoveEmptyEntries).Select(answer => answer.Split('=', 2))) values[pair[0]] = pair[1];
        return values;
    }

    private static void SkipWithoutAgents() => Assert.SkipUnless(
        File.Exists("/usr/lib/ocf/resource.d/heartbeat/pgsql") && File.Exists("/usr/sbin/fence_ipmilan"), "install resource-agents and fence-agents");

    private async Task<ChangePreview> ApplyAsync(ChangeForm form, string answers)
    {
        var values = Filled(form, answers);
        var preview = await _cluster.Client.PreviewAsync(form.Change(values));
        Assert.Equal(TaskStates.Succeeded, (await _cluster.Client.RunAsync(form.Change(values) with { Version = preview.Version })).State);
        return preview;
    }
}
