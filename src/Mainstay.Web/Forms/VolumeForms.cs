namespace Mainstay.Web.Forms;

/// <summary>The wizard and the actions of replicated volumes.</summary>
public sealed class VolumeForms(Words words, ClusterView state) : FormKit(words, state)
{
    private StorageFields Storage => new(Words, State);

    // A volume has two copies. In a larger cluster, the user has to name their nodes.
    private FormField[] CopyNodes => Members.Count <= 2
        ? []
        : [Member("first", T("First node of the mirror")), Member("second", T("Second node of the mirror"))];

    public ChangeForm Create()
    {
        var fileSystem = new FormField("fstype", T("File system type")) { Choices = ["ext4", "xfs"], IsAdvanced = true };
        IEnumerable<FormField> Options(FormValues values) => [.. Storage.OfVolume(values, needsSize: true), fileSystem];
        ChangeStep Step(FormValues values)
        {
            var step = StorageFields.AddTo(ChangeStep.Of("volume create", values.Word("id")), values, Options(values));
            return CopyNodes.Length == 0 ? step : step.With("nodes", $"{values["first"]},{values["second"]}");
        }

        var form = new ChangeForm(
            T("Replicated volume"),
            values => [Name(), .. CopyNodes, .. Options(values)],
            values => ChangeForm.Steps(Step(values).With("yes")))
        {
            Introduction = T("An empty file system that two nodes mirror with DRBD. For the data of a service, use Protect a service."),
            Sections = [new(T("Storage"))],
            IsWizard = true,
            Warning = T("The storage in the plan will be formatted on both nodes."),
            Outline = values => new(T("Two nodes will mirror {0}, and one of them will mount it.", values.Word("id"))),
        };
        return form.With(("id", "data"), ("fstype", "ext4"));
    }

    public ChangeForm Switchover(VolumeView volume, string node) =>
        ChangeForm.Of(T("Switch over"), ChangeStep.Of("volume switchover", volume.Name, node)) with
        {
            Warning = volume.UsedBy.Count > 0 ? T("{0} will stop, and start again on {1}.", Words.Names(volume.UsedBy), node) : null,
            Outline = _ => new(T("{0} will be mounted on {1}. No write will be lost.", volume.Name, node)),
        };

    public ChangeForm Verify(VolumeView volume) => ChangeForm.Of(T("Compare the copies"), ChangeStep.Of("volume verify", volume.Name)) with
    {
        Outline = _ => new(T("The copies of {0} will be compared while it stays in use.", volume.Name)),
    };

    public ChangeForm Repair(VolumeView volume) =>
        ChangeForm.Dangerous(T("Repair from the primary"), ChangeStep.Of("volume verify", volume.Name).With("repair").With("yes")) with
        {
            Warning = T("A comparison cannot tell which copy is right."),
            NamesToType = _ => [volume.Name],
            Outline = _ => new(T("The blocks of {0} that differ will be copied from the primary.", volume.Name)),
        };

    public ChangeForm Resize(VolumeView volume) => new(
        T("Grow the volume"),
        _ => [new("size", T("Size"), IsRequired: true, T("The new size, such as 20G, or the increase, such as +5G."))],
        values => ChangeForm.Steps(ChangeStep.Of("volume resize", volume.Name).With("size", values.Word("size")).With("yes")))
    {
        Introduction = T("A volume never shrinks. If it lies on devices, grow those first."),
        Outline = _ => new(T("{0} will grow while it stays in use.", volume.Name)),
    };

    public ChangeForm Rebuild(VolumeView volume, string node)
    {
        var target = Member("node", T("Node of the new copy")) with
        {
            Choices = Members.Select(member => member.Name).Where(name => name != volume.Primary),
        };
        var discard = YesOrNo("discard", T("Go on if the old content cannot be kept")) with
        {
            Choices = ["false", "true"],
            Help = T("The writes that only the old copy has are then lost. Inspect it first."),
        };
        var link = new FormField("link", T("Link for replication"), Help: T("NODE=ADDRESS, if the volume has a link of its own."));
        IEnumerable<FormField> Options(FormValues values) => [.. Storage.Place(values, T("the same as before")), .. Advanced(link)];
        ChangeStep Step(FormValues values)
        {
            var step = StorageFields.AddTo(ChangeStep.Of("volume rebuild", volume.Name, values["node"]), values, Options(values));
            return values.Flag("discard") == true ? step.With("discard") : step;
        }

        var form = new ChangeForm(
            T("Rebuild"), values => [target, .. Options(values), discard], values => ChangeForm.Steps(Step(values).With("yes")))
        {
            Act = T("Replace the data"),
            IsDangerous = true,
            Warning = T("Writes that only {0} has will be missing in the new copy.", node),
            NamesToType = values => [values["node"]],
            Outline = values => new(T("{1} will get a new copy of {0}. The primary keeps running.", volume.Name, values["node"])),
        };
        return form.With(("node", node), ("discard", "false"));
    }

    // The cluster's state does not say whether a copy is being inspected, so one form begins and ends it.
    public ChangeForm Inspect(VolumeView volume, string node)
    {
        var act = new FormField("act", T("What to do"))
        {
            Choices = ["mount", "end"],
            Named = choice => choice == "mount" ? T("mount the copy read-only") : T("unmount the copy"),
        };
        var step = ChangeStep.Of("volume inspect", volume.Name, node);
        var form = new ChangeForm(
            T("Inspect the copy"), _ => [act], values => ChangeForm.Steps(values["act"] == "end" ? step.With("end") : step))
        {
            Introduction = T("Shows the files of the copy on {0} to root on that node, so that you can save them.", node),
            Outline = _ => new(T("No byte of the copy will change.")),
        };
        return form.With(("act", "mount"));
    }

    public ChangeForm Promote(VolumeView volume, string node) => ChangeForm.Dangerous(
        T("Promote and accept the loss"), ChangeStep.Of("volume promote", volume.Name, node).With("accept-data-loss").With("yes")) with
    {
        Warning = T("Do this only if no complete copy will return."),
        NamesToType = _ => [volume.Name],
        Outline = _ => new(
            T("{1} will become the primary of {0}. The writes that it lacks will be lost.", volume.Name, node), Words.Of(volume.Verdict)),
    };

    public ChangeForm Release(VolumeView volume) =>
        ChangeForm.Dangerous(T("Release the volume"), ChangeStep.Of("volume release", volume.Name).With("yes")) with
        {
            Warning = T("The volume will be unmounted, and will no longer be mirrored."),
            Outline = _ => new(T("{0} will become a plain file system on one node. Its data stays.", volume.Name)),
        };

    public ChangeForm Delete(VolumeView volume) =>
        ChangeForm.Dangerous(T("Delete the volume"), ChangeStep.Of("volume delete", volume.Name).With("confirm", volume.Name)) with
        {
            Warning = T("You cannot undo this."),
            NamesToType = _ => [volume.Name],
            Outline = _ => new(T("{0} will be deleted with all its data, on both nodes.", volume.Name)),
        };

    /// <summary>Restarts a service, because the last pass of the copy runs whenever the resource of a folder starts.</summary>
    public ChangeForm FinishMove(string service) =>
        ChangeForm.Of(T("Finish moving the data"), ChangeStep.Of("resource restart", service)) with
        {
            Warning = T("{0} will stop while its last changes are copied.", service),
        };

    private FormField Member(string field, string label) =>
        new(field, label, IsRequired: true) { Choices = Members.Select(node => node.Name) };
}
