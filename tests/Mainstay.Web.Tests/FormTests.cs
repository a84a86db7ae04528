using System.Text.RegularExpressions;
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
    [InlineData("filesystem", Disk, "data")]
    [InlineData("nfs", Disk + "|address=192.0.2.10/24|clientspec=192.0.2.0/24", "nfs-disk nfs-server nfs-tracker nfs-export nfs-address")]
    [InlineData("database", "address=192.0.2.10/24", "db-server db-address")]
    [InlineData("mariadb", Disk + "|address=192.0.2.10/24|datadir=/srv/my data/mysql", "mariadb-files mariadb-address mariadb-server")]
    [InlineData("fencing", "id=bmc|device=fence_ipmilan|node=n1|parameter:ip=192.0.2.1|parameter:password=a b", "bmc")]
    [InlineData("fencing", "id=pdu|device=stonith:fence_apc_snmp|targets=n1:3 n2|parameter:ip=192.0.2.1", "pdu")]
    [Suite(Suite.Host)]
    public async Task A_wizard_and_its_file_make_the_same(string wizard, string answers, string started)
    {
        SkipWithoutAgents();
        var state = await _cluster.Client.GetAsync<ClusterView>("/state");
        var services = new ServiceForms(s_words, state);
        ChangeForm[] forms =
            [services.FileSystem(), services.Nfs(), services.Database(), services.MariaDb(), new FencingForms(s_words, state).DeviceByHand()];
        var preview = await ApplyAsync(forms.First(form => form.FileName == wizard + ".crm"), answers);
        Assert.Equal(started.Split(' '), preview.Moves.Where(move => move.Action == "start").Select(move => move.Subject).Distinct());

        using var other = new FileCluster();
        other.Apply(preview.File!);
        Assert.Equal(_cluster.Text, other.Text);
        Assert.Equal("No change\n", other.Apply(preview.File!));
    }

    [Theory]
    [InlineData("filesystem", "device=none|directory=/srv/my data|fstype=tmpfs")]
    [InlineData("database", "address=10.77.0.101/24|programs=/usr/lib/postgresql/15/bin")]
    [Suite(Suite.Host)]
    public async Task The_files_that_the_lab_starts_are_the_wizards(string wizard, string answers)
    {
        SkipWithoutAgents();
        var services = new ServiceForms(s_words, await _cluster.Client.GetAsync<ClusterView>("/state"));
        var preview = await ApplyAsync(new[] { services.FileSystem(), services.Database() }.First(form => form.FileName == wizard + ".crm"), answers);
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
        var form = new FencingForms(s_words, await _cluster.Client.GetAsync<ClusterView>("/state")).DeviceByHand();
        Assert.True(form.Fields(Filled(form, "device=stonith:" + kind)).Single(field => field.Name == "node").IsRequired);
        Assert.Equal("", Filled(form, "")["node"]);
        Assert.Equal(["bmc", kind, "pcmk_host_list=n2"], form.Change(Filled(form, $"id=bmc|device={kind}|node=n2")).Steps![0].Arguments);
    }

    [Fact]
    public void A_wizard_objects_to_a_second_mount_of_a_disk_and_to_data_outside_the_disk()
    {
        var form = new ServiceForms(s_words, new ClusterView()).MariaDb();
        ResourceDefinition[] present = [new("ocf:heartbeat:Filesystem", new Dictionary<string, string> { ["device"] = "/dev/a" }) { Id = "data" }];
        IEnumerable<string> Objections(string answers) => form.Sections[1].Objections!(Filled(form, answers), present);

        Assert.Empty(Objections("device=/dev/b|directory=/srv/db|datadir=/srv/db/mysql"));
        Assert.StartsWith("data mounts /dev/a already", Assert.Single(Objections("device=/dev/a|directory=/srv/db|datadir=/srv/db")));
        Assert.Contains("not below the mount point", Assert.Single(Objections("device=/dev/b|directory=/srv/db|datadir=/srv/db2")));
    }

    [Fact]
    public async Task A_mirror_avoids_the_third_node()
    {
        var state = await StateAsync();
        var form = new ServiceForms(s_words, state with { Nodes = [.. state.Nodes, state.Nodes[0] with { Name = "n3" }] }).Drbd();
        var steps = form.Change(Filled(form, "drbd_resource=r0|first=n1|second=n3|device=/dev/drbd0|directory=/srv")).Steps!;
        Assert.Equal(["data-mirror", "avoids", "n2"], steps.Single(step => step.Command == "constraint location").Arguments);
    }

    [Fact]
    public void The_services_on_a_mirror_wait_for_its_promotion_as_in_the_tutorial()
    {
        var form = new ServiceForms(s_words, new ClusterView()).MariaDb();
        var steps = form.Change(Filled(form, "id=db|drbd_resource=web|device=/dev/drbd0|directory=/srv|datadir=/srv/mysql|address=192.0.2.9")).Steps!;
        var commands = steps.Select(step => $"{step.Command} {string.Join(' ', step.Arguments!)}").ToList();
        Assert.Equal(
            ["resource create db-disk ocf:linbit:drbd drbd_resource=web", "resource promotable db-disk db-mirror meta promoted-max=1 clone-max=2 notify=true"],
            commands[..2]);
        Assert.Equal(
            ["constraint colocation add db with Promoted db-mirror score=INFINITY", "constraint order promote db-mirror then start db"],
            commands[^2..]);
    }

    [Theory]
    [InlineData("type=location|resource=g|node=n1|score=-5", "score=7", "location c g 7: n1")]
    [InlineData("type=location|subjects=pattern|pattern=^a|node=n1", "discovery=never", "location c /^a/ resource-discovery=never inf: n1")]
    [InlineData("type=location|resource=g|where=rule|junction=or|attributes.0.attribute=#uname|attributes.0.value=n1|attributes.1.attribute=x|attributes.1.test=defined", "score=7", "rule 7: #uname eq n1 or defined x")]
    [InlineData("type=location|resource=g|where=rule|dates.0.hours=9-16", "rules.0.attributes.0.attribute=rack|rules.0.attributes.0.value=a b", "value=\"a b\"")]
    [InlineData("type=colocation|resource=g|other=power", "score=-INFINITY", "colocation c -inf: g power")]
    [InlineData("type=order|resource=power|other=g|strictness=optional", "other-action=stop|symmetrical=false", "g:stop symmetrical=false")]
    [InlineData("type=order|subjects=sets|sets.0.members.0.name=a|sets.0.members.1.name=b|sets.1.members.0.name=power", "sets.0.sequential=false", "( a b )")]
    [InlineData("type=rsc_ticket|resource=g|ticket=site", "loss=fence", "rsc_ticket c site: g loss-policy=fence")]
    public async Task A_constraint_is_made_opened_without_a_change_and_edited(string made, string edited, string expected)
    {
        await ApplyAsync(new ConstraintForms(s_words, await StateAsync()).Create(), "id=c|" + made);
        var form = await ConstraintFormAsync();
        Assert.Equal("", (await ApplyAsync(form, "")).Difference);
        await ApplyAsync(form, edited);
        Assert.Contains(expected, _cluster.Text);
    }

    [Theory]
    [InlineData("location c g resource-discovery=never 5: n1")]
    [InlineData("location c g role=Promoted rule pingd: defined pingd")]
    [InlineData("location c g rule 5: rack eq r{other} rule 6: defined x")]
    [InlineData("location c g rule 5: date in start=2030-01-01 months=2 or date spec weeks=1-9 hours=3")]
    [InlineData("order c Mandatory: power [ a b ]")]
    [InlineData("order c 0: power g")]
    [InlineData("colocation c inf: g power node-attribute=rack")]
    [InlineData("colocation c -inf: ( a:Started b:Started ) power")]
    public async Task A_constraint_that_was_made_elsewhere_survives_its_form(string definition)
    {
        _cluster.Apply(definition);
        Assert.Equal("", (await ApplyAsync(await ConstraintFormAsync(), "")).Difference);
    }

    [Theory]
    [InlineData("attributes.0.attribute=#uname|attributes.0.value=n2", "n2")]
    [InlineData("attributes.0.attribute=rack|attributes.0.test=not-defined|dates.0.test=gt|dates.0.start=2001-01-01", "n2")]
    [InlineData("junction=or|attributes.0.attribute=rack|attributes.0.value=a b|rules.0.dates.0.hours=0-23", "n1 n2")]
    [InlineData("attributes.0.attribute=#uname|attributes.0.test=lt|attributes.0.type=string|attributes.0.value=n2", "n1")]
    public async Task The_rule_of_a_form_is_one_that_the_cluster_can_try(string answers, string nodes)
    {
        var form = new ConstraintForms(s_words, await StateAsync()).Create();
        var path = ApiClient.PathOf("/rule-matches", ("rule", form.Rule!(Filled(form, "where=rule|" + answers))));
        var matches = await _cluster.Client.GetAsync<IReadOnlyList<RuleMatch>>(path);
        Assert.Equal(nodes.Split(' '), matches.Where(match => match.Matches).Select(match => match.Node));
    }

    [Theory]
    [InlineData(DefinitionKind.Resource, "a", "operations.0.name=monitor|operations.0.interval=7s|operations.0.on-fail=block", "op monitor interval=7s on-fail=block")]
    [InlineData(DefinitionKind.Resource, "a", "utilization.0.name=cpu|utilization.0.value=2", "utilization cpu=2")]
    [InlineData(DefinitionKind.Resource, "b", "meta.0.name=priority|meta.0.value=3|parameter:op_sleep=2", "params op_sleep=2")]
    [InlineData(DefinitionKind.FenceDevice, "power", "parameter:pcmk_delay_base=5s", "pcmk_delay_base=5s")]
    [InlineData(DefinitionKind.Group, "g", "members.0.name=b|members.1.name=a", "group g b a")]
    [InlineData(DefinitionKind.Alert, "mail", "recipients.1.value=other|parameters.0.name=b|parameters.0.value=2 3", "b=\"2 3\"")]
    public async Task An_object_survives_its_form_and_is_edited_in_it(DefinitionKind kind, string id, string answers, string expected)
    {
        var form = await (await EditorsAsync()).EditAsync(kind, id);
        Assert.Equal("", (await ApplyAsync(form, "")).Difference);
        await ApplyAsync(form, answers);
        Assert.Contains(expected, _cluster.Text);
    }

    [Fact]
    public async Task A_group_is_cloned_promoted_uncloned_and_ungrouped_without_losing_a_member()
    {
        await ApplyAsync(await (await EditorsAsync()).NewCloneAsync(await ResourceAsync("g")), "meta.0.name=clone-max|meta.0.value=2");
        Assert.Contains("clone g-clone g", _cluster.Text);
        Assert.Contains("location home g-clone 10: n2", _cluster.Text);

        // The Dummy agent cannot promote, so this change needs force.
        await ApplyAsync(await (await EditorsAsync()).EditAsync(DefinitionKind.Clone, "g-clone"), "kind=promotable", isForced: true);
        Assert.Equal("promotable", (await ResourceAsync("g-clone")).Kind);
        await ApplyAsync(ResourceForms.Dissolve("", await ResourceAsync("g-clone")), "");
        await ApplyAsync(ResourceForms.Dissolve("", await ResourceAsync("g")), "");
        Assert.Equal(["a", "b", "power"], (await StateAsync()).Resources.Select(resource => resource.Id).Order());
        await ApplyAsync(await (await EditorsAsync()).NewGroupAsync(["b", "a"]), "id=h");
        Assert.Contains("group h b a", _cluster.Text);
    }

    [Fact]
    public async Task Collected_changes_build_on_each_other_and_are_one_write()
    {
        var collected = new CollectedChanges();
        var editors = new Editors(_cluster.Client, s_words, await StateAsync(), collected);
        void Collect(ChangeForm form, string answers) => collected.Add(new CollectedChange("", form.Change(Filled(form, answers)), "0.1"));
        Collect(await editors.EditAsync(DefinitionKind.Resource, "a"), "parameter:op_sleep=1");
        Collect(await editors.EditAsync(DefinitionKind.Resource, "a"), "description=twice");
        Collect(await editors.NewResourceAsync(), "id=c|agent=ocf:mainstay:Dummy");
        Collect(await editors.EditAsync(DefinitionKind.Group, "g"), "members.2.name=c");
        Collect(new ResourceForms(s_words, new ClusterView()).Command("", "disable", [await ResourceAsync("a")]), "");

        await ApplyAsync(new ChangeForm("", _ => [], _ => collected.Combine()), "");
        var primitive = Regex.Match(_cluster.Text, @"primitive a (.*\\\n)*.*").Value;
        Assert.All(["twice", "op_sleep=1", "target-role=Stopped"], part => Assert.Contains(part, primitive));
        Assert.Contains("group g a b c", _cluster.Text);
        Assert.Equal("0.2", (await StateAsync()).Version);
    }

    [Fact]
    public async Task A_collected_resource_can_be_moved_in_its_group_and_a_collected_clone_can_be_named()
    {
        var collected = new CollectedChanges();
        var editors = new Editors(_cluster.Client, s_words, await StateAsync(), collected);
        void Collect(ChangeForm form, string answers) => collected.Add(new CollectedChange("", form.Change(Filled(form, answers)), "0.1"));
        Collect(await editors.NewResourceAsync(), "id=c|agent=ocf:mainstay:Dummy|group=g");
        Collect(await editors.EditAsync(DefinitionKind.Group, "g"), "members.1.name=c|members.2.name=b");
        Collect(await editors.NewResourceAsync(), "id=d|agent=ocf:mainstay:Dummy|group=fresh");
        Collect(await editors.NewResourceAsync(), "id=e|agent=ocf:mainstay:Dummy|group=fresh");
        Collect(await editors.NewResourceAsync(), "id=k|agent=ocf:mainstay:Dummy|kind=clone");
        var constraint = editors.NewConstraint();
        Assert.Contains("k-clone", constraint.Fields(constraint.Initial).Single(field => field.Name == "resource").Suggestions!);
        Collect(constraint, "type=order|id=first|resource=k-clone|other=fresh");

        await ApplyAsync(new ChangeForm("", _ => [], _ => collected.Combine()), "");
        Assert.All(["group g a c b", "group fresh d e", "clone k-clone k", "k-clone fresh"], line => Assert.Contains(line, _cluster.Text));
    }

    [Fact]
    public async Task A_new_object_does_not_replace_one_of_the_same_name()
    {
        var form = await (await EditorsAsync()).NewResourceAsync();
        var refusal = await Assert.ThrowsAsync<ApiException>(() => ApplyAsync(form, "id=a|agent=ocf:mainstay:Dummy"));
        Assert.Equal(ApiCodes.AlreadyExists, refusal.Problem.Code);
    }

    [Fact]
    public async Task The_other_forms_make_what_they_say()
    {
        var state = await StateAsync();
        var (settings, resources) = (new SettingForms(s_words, state), new ResourceForms(s_words, state));
        var option = (await _cluster.Client.GetAsync<OptionsView>("/options")).OperationDefaults.First(one => one.Name == "timeout");
        var node = (await _cluster.Client.GetAsync<ConfigurationView>("/configuration")).Objects.First(one => one.Id == "n1");
        var creation = await (await EditorsAsync()).NewResourceAsync();
        (ChangeForm Form, string Answers, string Expected)[] cases =
        [
            (settings.Option("resource op defaults update", option), "value=45s", "timeout=45s"),
            (settings.Alert(new AlertDefinition("")), "id=snmp|path=/bin/true|recipients.0.value=host", "alert snmp"),
            (settings.Permission(["r"]), "role=new|what=/cib/status", "role new"),
            (settings.Permission(["new"]), "role=new|right=write|what=g", "write ref:g"),
            (settings.Holder(["r"], []), "kind=group|id=ops|role=r", "<acl_group id=\"ops\""),
            (new FencingForms(s_words, state).Level(new FenceLevelDefinition(1, [])), "id=l|node=n1|devices.0.name=power", "n1: power"),
            (new HostForms(s_words, state).Attributes(node), "attributes.0.name=row|capacity.0.name=cpu|capacity.0.value=4", "cpu=4"),
            (new ContainerForms(s_words, state, []).Tag(new TagDefinition([])), "id=t|members.0.name=a|members.1.name=b", "tag t a b"),
            (creation, "id=c|agent=ocf:mainstay:Dummy|group=g", "group g a b c"),
            (creation, "id=d|agent=ocf:mainstay:Dummy|kind=clone|parameter:fake=x", "clone d-clone d"),
            (await (await EditorsAsync()).NewResourceAsync("a"), "id=e", "primitive e ocf:mainstay:Dummy"),
            (resources.Rename(state.Resources[0] with { Id = "e" }), "id=f", "primitive f ocf:mainstay:Dummy"),
            (resources.Ban(state.Resources[1]), "lifetime=PT30M", "cli-ban-g-on-n2"),
        ];
        foreach (var (form, answers, expected) in cases)
        {
            await ApplyAsync(form, answers);
            Assert.Contains(expected, _cluster.Text);
        }
    }

    [Fact]
    public async Task A_ticket_is_granted_and_revoked_by_hand()
    {
        var forms = new ConstraintForms(s_words, new ClusterView());
        await ApplyAsync(forms.Ticket(new TicketView("site", IsGranted: false, IsStandby: false)), "way=hand");
        var granted = Assert.Single((await StateAsync()).Tickets);
        Assert.True(granted.IsGranted);
        await ApplyAsync(forms.Ticket(granted), "way=hand");
        Assert.False(Assert.Single((await StateAsync()).Tickets).IsGranted);
    }

    [Fact]
    public async Task The_forms_for_hosts_are_commands_that_the_api_takes()
    {
        var state = await StateAsync();
        var forms = new HostForms(s_words, state);
        var guided = new GuidedForms(s_words, state);
        var routines = new RoutineForms(s_words, state);
        var fencing = new FencingForms(s_words, state);
        var files = new FileForms(s_words, state);
        (ChangeForm Form, string Answers, string Commands)[] cases =
        [
            (guided.CreateCluster(), "id=c|nodes.0.name=n1|nodes.0.addresses=10.0.0.1 10.1.0.1|nodes.1.name=n2|arbiter=q|watchdogs=false",
                "pcs cluster create c n1 addr=10.0.0.1 addr=10.1.0.1 n2 --arbiter=q --ask-password --without-watchdog\n"),
            (guided.SetUpFencing(), "", "pcs fencing setup\n"),
            (guided.SetUpFencing(), "method=ipmi|nodes=n1 n2|parameters.0.name=lanplus|parameters.0.value=0|map.0.name=n1|map.0.value=a",
                "pcs fencing setup ipmi lanplus=0 --nodes=n1,n2 --map=n1=a\n"),
            (guided.Protect(), "units=php nginx|address=192.0.2.10|from=n2|nodes=n1, n2",
                "pcs protect php nginx --address=192.0.2.10 --from=n2 --nodes=n1,n2\n"),
            (guided.Protect(), "units=bind|file=/srv/my zones\n/etc/keys|node-file=/etc/own|sync=true|local-data=true",
                "pcs protect bind '--file=/srv/my zones' --file=/etc/keys --node-file=/etc/own --sync --local-data\n"),
            (guided.Protect(), "units=smbd|mirror=true|data=/srv/my share\n/var/lib/samba|storage=vg|vg=vg0|size=10G|fstype=xfs",
                "pcs protect smbd '--data=/srv/my share,/var/lib/samba' --vg=vg0 --size=10G --fstype=xfs\n"),
            (guided.Protect(), "units=smbd|mirror=true|data=/srv|size=10G|vg=vg0|storage=device|device=/dev/b|overwrite=n1:/dev/b",
                "pcs protect smbd --data=/srv --device=/dev/b --overwrite=n1:/dev/b\n"),
            (guided.Protect(), "units=smbd|mirror=false|data=/srv|size=10G", "pcs protect smbd\n"),
            (files.Sync("g"), "", "pcs sync g\n"),
            (files.Sync("g"), "from=n2|forget=/a\n/b|reload=restart|test=false",
                "pcs sync g --from=n2 --forget=/a --forget=/b --restart --force\n"),
            (files.Sync("g"), "from=n2|file=/a|act=rollback|reload=no-reload", "pcs sync g --rollback --no-reload\n"),
            (files.List("g"), "", "pcs sync g --list\n"),
            (files.AllowLocalData("g"), "", "pcs resource meta g mainstay-local-data=true\n"),
            (guided.UpdateHosts(), "command=apt-get -y upgrade|reboot=true", "pcs cluster rolling run 'apt-get -y upgrade' --reboot\n"),
            (guided.AddNode(), "id=n3|addresses=10.0.0.3|plug=7", "pcs cluster add n3 addr=10.0.0.3 --ask-password --map=n3=7\n"),
            (guided.ReplaceNode("n2"), "id=n3|fencing=false", "pcs cluster replace n2 n3 --ask-password --without-fencing\n"),
            (forms.AddRemoteNode(), "id=edge", "pcs cluster node add-remote edge --wait\n"),
            (forms.AddRemoteNode(), "id=edge|addresses=10.0.0.7|password=p w",
                "pcs host auth edge addr=10.0.0.7 -u hacluster\npcs cluster node add-remote edge 10.0.0.7 --wait\n"),
            (forms.AddGuestNode(), "id=guest|machine=vm|addresses=10.0.0.8",
                "pcs cluster node add-guest guest vm remote-addr=10.0.0.8 --wait\n"),
            (forms.QuorumDevice(), "host=q", "pcs quorum device add model net host=q algorithm=ffsplit\n"),
            (forms.ChangeQuorumDevice(), "algorithm=lms|timeout=9000", "pcs quorum device update timeout=9000 model algorithm=lms\n"),
            (forms.Arbiter(), "", "pcs qdevice setup model net --enable --start\n"),
            (forms.Link(number: null), "address:n1=10.1.0.1|address:n2=10.1.0.2", "pcs cluster link add n1=10.1.0.1 n2=10.1.0.2\n"),
            (forms.Link(1), "link_priority=5", "pcs cluster link update 1 options link_priority=5\n"),
            (fencing.EnableSbd(), "disks.0.name=/dev/a|SBD_WATCHDOG_TIMEOUT=5", "pcs stonith sbd enable device=/dev/a SBD_WATCHDOG_TIMEOUT=5\n"),
            (fencing.InitializeSbd(), "disks.0.name=/dev/a", "pcs stonith sbd device setup device=/dev/a --yes\n"),
            (guided.RestartNodes(), "return=true", "pcs cluster rolling restart --return\n"),
            (routines.FencingDrill(), "node=n2", "pcs drill n2 --yes\n"),
            (routines.FailoverDrill(), "service=g|probe=192.0.2.1:80", "pcs drill failover g probe=192.0.2.1:80 --yes\n"),
            (forms.Confirm("n1"), "", "pcs stonith confirm n1 --yes\n"),
        ];
        foreach (var (form, answers, commands) in cases) Assert.Equal(commands, (await _cluster.Client.PreviewAsync(form.Change(Filled(form, answers)))).Pcs);
    }

    [Fact]
    public async Task A_cluster_from_the_browser_moves_a_service_that_keeps_failing()
    {
        var form = new GuidedForms(s_words, await StateAsync()).CreateCluster();

        var preview = await _cluster.Client.PreviewAsync(form.Change(Filled(form, "id=c|nodes.0.name=n1|nodes.1.name=n2")));

        // This command sets migration-threshold and the other defaults, and 'cluster setup' does not.
        Assert.StartsWith("pcs cluster create c n1 n2", preview.Pcs);
    }

    [Theory]
    [InlineData("n1 n2", true)]
    [InlineData("n1 n2 n3", false)]
    public async Task The_preview_of_a_new_node_says_if_no_device_covers_it(string covered, bool warns)
    {
        _cluster.Do("resource", "update", "power", "pcmk_host_list=" + covered);
        var login = ChangeStep.Of("host auth", "n3").With("u", "hacluster").With("p", "secret");

        var preview = await _cluster.Client.PreviewAsync(new ChangeRequest { Steps = [login, ChangeStep.Of("cluster node add", "n3")] });

        Assert.Equal(warns, preview.Reports.Any(report => report is { Severity: "warning", Detail.Code: "new-node-not-fenced" }));
    }

    /// <summary>Answers are separated by bars. <c>list.2.field</c> is a field in the third row of a list.</summary>
    internal static FormValues Filled(ChangeForm form, string answers)
    {
        var values = form.Initial.Copy();
        foreach (var pair in answers.Split('|', StringSplitOptions.RemoveEmptyEntries).Select(answer => answer.Split('=', 2)))
        {
            var path = pair[0].Split('.');
            var target = values;
            for (var level = 0; level + 1 < path.Length; level += 2)
            {
                var rows = target.Rows(path[level]);
                var index = int.Parse(path[level + 1]);
                if (index == rows.Count) rows.Add(new FormValues());
                target = rows[index];
            }

            target[path[^1]] = pair[1];
        }

        return values;
    }

    private Task<ClusterView> StateAsync() => _cluster.Client.GetAsync<ClusterView>("/state");

    private Task<ResourceView> ResourceAsync(string id) => _cluster.Client.GetAsync<ResourceView>("/resources/" + id);

    private async Task<Editors> EditorsAsync() => new(_cluster.Client, s_words, await StateAsync(), new CollectedChanges());

    private async Task<ChangeForm> ConstraintFormAsync()
    {
        var constraint = (await _cluster.Client.GetAsync<ConfigurationView>("/configuration")).Objects.First(one => one.Id == "c");
        return await (await EditorsAsync()).EditAsync(ConstraintForms.KindOf(constraint), "c");
    }

    private static void SkipWithoutAgents() => Assert.SkipUnless(
        File.Exists("/usr/lib/ocf/resource.d/heartbeat/pgsql") && File.Exists("/usr/sbin/fence_ipmilan"), "install resource-agents and fence-agents");

    private async Task<ChangePreview> ApplyAsync(ChangeForm form, string answers, bool isForced = false)
    {
        var change = form.Change(Filled(form, answers));
        if (isForced) change = change with { Force = true };
        var preview = await _cluster.Client.PreviewAsync(change);
        Assert.Equal(TaskStates.Succeeded, (await _cluster.Client.RunAsync(change with { Version = preview.Version })).State);
        return preview;
    }
}
