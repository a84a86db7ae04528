namespace Mainstay.Web.Forms;

/// <summary>The fields for the storage of a volume. Each has the name of its option, except the choice <c>storage</c>.</summary>
public sealed class StorageFields(Words words, ClusterView state) : FormKit(words, state)
{
    /// <summary>Gives a step the options of the fields that a form shows. The value of a hidden field does not count.</summary>
    public static ChangeStep AddTo(ChangeStep step, FormValues values, IEnumerable<FormField> shown) =>
        WithOptions(step, values, [.. shown.Select(field => field.Name).Where(name => name != "storage")]);

    /// <summary>The fields of a new volume.</summary>
    /// <param name="values">The answers so far.</param>
    /// <param name="needsSize">Whether the command has no default for the size.</param>
    public IEnumerable<FormField> OfVolume(FormValues values, bool needsSize)
    {
        var sizeHelp = needsSize ? T("Such as 500M, 10G or 2T.") : T("Such as 10G. The default is twice the size of the data.");
        FormField[] size = values["storage"] == "device" ? [] : [new("size", T("Size"), needsSize, sizeHelp)];
        var placeHelp = T("One for both nodes, or NODE=VALUE,NODE=VALUE.");
        var places = Place(values, T("a volume group with room, or else a file"))
            .Select(field => field.IsRequired ? field with { Help = placeHelp } : field);
        var linkHelp = T("The number of a link of the ring, or NODE=ADDRESS,NODE=ADDRESS.");
        return
        [
            .. places,
            .. size,
            .. Advanced(
                new("mount", T("Mount point of the volume")) { Placeholder = "/mnt/mainstay/…" },
                new("link", T("Link for replication"), Help: linkHelp)),
        ];
    }

    /// <summary>The fields that say where a copy lies.</summary>
    /// <param name="values">The answers so far.</param>
    /// <param name="usual">What the command takes if no option names the storage.</param>
    public IEnumerable<FormField> Place(FormValues values, string usual)
    {
        var kind = new FormField("storage", T("Storage"))
        {
            Choices = ["", "vg", "device", "file-in"],
            Named = choice => choice switch
            {
                "vg" => T("a logical volume"),
                "device" => T("an empty disk or partition"),
                "file-in" => T("a file"),
                _ => usual,
            },
        };
        return values["storage"] switch
        {
            "vg" => [kind, new("vg", T("Volume group"), IsRequired: true)],
            "file-in" => [kind, new("file-in", T("Folder for the file"), IsRequired: true)],
            "device" => [kind, new("device", T("Device"), IsRequired: true) { Placeholder = "/dev/disk/by-id/…" }, Overwrite],
            _ => [kind],
        };
    }

    private FormField Overwrite => new("overwrite", T("Devices whose content may be destroyed"))
    {
        Help = T("Write NODE:DEVICE to accept a device that has no signature, but is not blank."),
        IsAdvanced = true,
    };
}
