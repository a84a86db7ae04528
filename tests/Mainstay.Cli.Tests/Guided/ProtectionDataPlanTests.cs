using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Operations.Protection;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>The plans and the refusals of <c>protect --data</c>.</summary>
public sealed class ProtectionDataPlanTests
{
    private static readonly FolderSurvey s_full = new("/srv/share")
    {
        Exists = true,
        IsFolder = true,
        IsComplete = true,
        Files = 30_000,
        Bytes = 3L << 30,
        RecentBytes = 100 << 20,
    };

    private static readonly FolderOnNode s_home = new("/srv/share", "n1", s_full);

    private static readonly XDocument s_cib = XDocument.Parse("""
        <cib><configuration><resources>
          <group id="mail">
            <primitive id="spool" class="ocf" provider="mainstay" type="VolumeFolder"><instance_attributes id="a">
              <nvpair id="a1" name="directory" value="/srv/mail/spool"/><nvpair id="a2" name="volume" value="data"/>
            </instance_attributes></primitive>
            <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="b">
              <nvpair id="b1" name="directory" value="/srv/disk/"/>
            </instance_attributes></primitive>
          </group>
          <primitive id="data" class="ocf" provider="mainstay" type="Volume"><instance_attributes id="c">
            <nvpair id="c1" name="mount" value="/srv/volume"/><nvpair id="c2" name="disk1" value="file:/srv/images"/>
          </instance_attributes></primitive>
        </resources><constraints/></configuration></cib>
        """);

    [Theory]
    [InlineData("protect-data-of-system", "/ /etc /usr /usr/lib/x /var /var/lib /var/log /run/app /boot /proc/1 /root /etc/ssh /etc/dhcp")]
    [InlineData("protect-data-of-system", "/var/lib/mainstay /var/lib/mainstay-volumes/x /mnt/mainstay/data /var/lib/dpkg /var/lib/drbd")]
    [InlineData("protect-data-path-invalid", "share /srv/../etc /srv//share /srv/a,b /srv/a\nb")]
    public void A_wrong_path_is_refused_before_a_host_is_asked(string code, string paths) =>
        Assert.All(paths.Split(' '), path => Assert.Equal(code, Refusal(path)));

    [Fact]
    public void Nested_folders_are_refused() => Assert.Equal("protect-data-nested", Refusal("/srv/share/a", "/srv/share"));

    [Fact]
    public void The_usual_folders_of_services_can_move() => Assert.Empty(MovableFolders.OfPaths(
        ["/srv/my share", "/srv/my share2", "/home", "/var/lib/samba", "/var/spool/postfix", "/var/mail", "/var/www", "/etc/samba"]));

    [Theory]
    [InlineData("/srv/mail", "spool")]
    [InlineData("/srv/mail/spool", "spool")]
    [InlineData("/srv/disk/files", "disk")]
    [InlineData("/srv/volume/files", "data")]
    [InlineData("/srv/images", "data")]
    public void A_folder_that_a_resource_uses_is_refused(string folder, string resource) =>
        Assert.Equal(resource, Assert.Single(FolderChecks.OfRivals([folder], s_cib, own: [])).Message.ValueOf("resource"));

    [Fact]
    public void The_own_folder_of_a_service_is_no_rival_but_a_part_of_it_is()
    {
        var own = new ServiceVolume(s_cib, "mail").Folders;

        Assert.Empty(FolderChecks.OfRivals(["/srv/mail/spool", "/srv/mail/spool2"], s_cib, own));
        Assert.Single(FolderChecks.OfRivals(["/srv/mail/spool/new"], s_cib, own));
    }

    [Fact]
    public void Links_files_and_mounts_are_refused()
    {
        Assert.Null(FolderChecks.OfPlace(s_home));
        Assert.Equal("/data/share", Problem(s_full with { RealPath = "/data/share" }).Message.ValueOf("real"));
        Assert.Equal("protect-data-no-folder", Problem(s_full with { IsFolder = false }).Code);
        Assert.Equal("protect-data-is-mount", Problem(s_full with { MountPoints = ["/srv/share"] }).Code);
        Assert.Equal("/srv/share/cd", Problem(s_full with { MountPoints = ["/srv/share/cd"] }).Message.ValueOf("mount"));

        static Report Problem(FolderSurvey survey) => FolderChecks.OfPlace(s_home with { Survey = survey })!;
    }

    [Theory]
    [InlineData(0, null, null, false)]
    [InlineData(5, "same", "same", false)]
    [InlineData(5, "one", "other", true)]
    [InlineData(5, null, null, true)]
    public void Only_other_data_needs_a_choice(int files, string? here, string? there, bool needsChoice) => Assert.Equal(
        needsChoice,
        FolderChecks.NeedsChoice(
            s_home with { Survey = s_full with { Digest = here } },
            new("/srv/share", "n2", s_full with { Files = files, Digest = there })));

    [Fact]
    public void Other_numbers_get_the_commands_that_align_them()
    {
        OwnerLookup[] lookups =
        [
            new(new(IsGroup: false, 0, "root"), 0, "root"),
            new(new(IsGroup: false, 5000, Name: null), IdOfName: null, NameOfId: null),
            new(new(IsGroup: false, 1001, "ann"), IdOfName: null, NameOfId: null),
            new(new(IsGroup: true, 1001, "ann"), IdOfName: null, NameOfId: null),
            new(new(IsGroup: false, 105, "mail"), 107, "ntp"),
        ];

        Assert.Equal(
            [
                "groupadd --gid 1001 ann",
                "useradd --uid 1001 --gid ann ann",
                "usermod --uid NEW ntp && find / -xdev -uid 105 -exec chown -h NEW {} + && "
                + "usermod --uid 105 mail && find / -xdev -uid 107 -exec chown -h 105 {} +",
            ],
            FolderOwners.OfOwners(lookups, "n1", "n2").Select(problem => problem.Message.ValueOf("command")));
    }

    [Fact]
    public void The_chosen_size_lets_the_data_and_the_number_of_files_double()
    {
        Assert.Equal(7L << 30, DataPlan.GenerousBytes([s_home]));
        Assert.Equal(1L << 30, DataPlan.GenerousBytes([s_home with { Survey = new("/srv/share") }]));
        Assert.Equal(35L << 30, DataPlan.GenerousBytes([s_home with { Survey = s_full with { Files = 1_000_000 } }]));
    }

    [Fact]
    public void The_plan_names_the_copy_the_pause_and_the_originals()
    {
        var plan = new DataPlan("smbd", "smbd-data", "n1", "n2", new ServiceVolume(s_cib, "smbd"))
        {
            Moving = [s_home],
            SetAside = ["/srv/share"],
            IsRunning = true,
        };

        Assert.Equal(
            [
                "Copy /srv/share (30000 files, 3 GiB) from n1 into smbd-data.",
                "Run the service only where smbd-data is mounted.",
                "Keep the service on n1 until its data has moved. It cannot fail over meanwhile.",
                "Stop the service once, to copy the last changes. Expect a pause of 6 s, plus the time of its restart.",
                "Keep the original as /srv/share.before-mainstay on n1 and n2. Mainstay never deletes it.",
            ],
            plan.DescribeCopy().Concat(plan.DescribeMove()).Select(line => line.Text));
        Assert.DoesNotContain("protect-plan-pause", (plan with { IsRunning = false }).DescribeMove().Select(line => line.Code));
    }

    [Fact]
    public void Only_protect_takes_several_folders()
    {
        Assert.Equal(2, PcsOptions.Parse(["protect", "smbd", "--data", "/a", "--data", "/b"]).Given.Count);
        Assert.Throws<CommandFailure>(() => PcsOptions.Parse(["database", "create", "db", "--data", "/a", "--data", "/b"]));
    }

    private static string Refusal(params string[] folders) =>
        Assert.Single(Assert.Throws<CommandFailure>((new ProtectionWish(["smbd"]) { Data = new(folders) }).Check).Reports).Code;
}
