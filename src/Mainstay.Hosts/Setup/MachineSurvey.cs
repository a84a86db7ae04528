using System.Net;

namespace Mainstay.Hosts.Setup;

/// <summary>What a host runs on. Hosts exchange the numbers, so a new value goes to the end.</summary>
public enum MachineKind
{
    /// <summary>The firmware names no known hypervisor.</summary>
    Unknown,

    /// <summary>KVM, which libvirt and Proxmox VE use.</summary>
    Kvm,

    /// <summary>VMware.</summary>
    VMware,

    /// <summary>Xen.</summary>
    Xen,

    /// <summary>VirtualBox.</summary>
    VirtualBox,

    /// <summary>Hyper-V outside Azure.</summary>
    HyperV,

    /// <summary>oVirt.</summary>
    OVirt,

    /// <summary>OpenStack.</summary>
    OpenStack,

    /// <summary>Amazon EC2.</summary>
    Aws,

    /// <summary>Microsoft Azure.</summary>
    Azure,

    /// <summary>Google Compute Engine.</summary>
    Google,

    /// <summary>Alibaba Cloud.</summary>
    Alibaba,
}

/// <summary>What a host knows about the ways to fence it. It asks nobody on the network.</summary>
/// <param name="Kind">Its hypervisor or cloud.</param>
/// <param name="Identifiers">The names under which a hypervisor or cloud may list it.</param>
/// <param name="HasBmc">Whether it has a management board.</param>
/// <param name="BmcAddress">The board's IP address, if ipmitool can read it.</param>
/// <param name="Disks">The paths of its disks that have a world-wide name.</param>
public sealed record MachineSurvey(
    MachineKind Kind, IReadOnlyList<string> Identifiers, bool HasBmc, string? BmcAddress, IReadOnlyList<string> Disks)
{
    // A cloud comes before the hypervisor that it uses. The number is the asset tag of all machines in Azure.
    private static readonly (string Mark, MachineKind Kind)[] s_marks =
    [
        ("amazon", MachineKind.Aws), ("7783-7084-3265-9085-8269-3286-77", MachineKind.Azure), ("Google", MachineKind.Google),
        ("Alibaba Cloud", MachineKind.Alibaba), ("OpenStack", MachineKind.OpenStack), ("oVirt", MachineKind.OVirt),
        ("VMware", MachineKind.VMware), ("VirtualBox", MachineKind.VirtualBox), ("QEMU", MachineKind.Kvm), ("KVM", MachineKind.Kvm),
        ("HVM domU", MachineKind.Xen), ("Virtual Machine", MachineKind.HyperV),
    ];

    private static readonly string[] s_bmcFiles = ["dev/ipmi0", "sys/firmware/dmi/entries/38-0"];
    private static readonly string[] s_uniqueDiskNames = ["wwn-", "nvme-eui."];

    /// <summary>Reads the files below a root folder.</summary>
    public static MachineSurvey Read(string root)
    {
        var firmware = string.Join('\n', ReadFirmware(root, "sys_vendor", "product_name", "product_version", "chassis_asset_tag"));
        var kind = Array.Find(s_marks, known => firmware.Contains(known.Mark, StringComparison.OrdinalIgnoreCase)).Kind;
        return new MachineSurvey(
            kind,
            ReadFirmware(root, kind == MachineKind.Aws ? "board_asset_tag" : "product_uuid"),
            HasBmc: s_bmcFiles.Any(file => Path.Exists(Path.Join(root, file))),
            BmcAddress: null,
            ReadDisks(root));
    }

    internal static MachineSurvey OfThisHost()
    {
        var survey = Read("/");
        return survey.HasBmc ? survey with { BmcAddress = ReadBmcAddress() } : survey;
    }

    private static List<string> ReadFirmware(string root, params string[] names) =>
        [.. names.Select(name => HostFile.ReadText(Path.Join(root, "sys/class/dmi/id", name))?.Trim() ?? "").Where(text => text != "")];

    private static List<string> ReadDisks(string root)
    {
        const string Folder = "/dev/disk/by-id";
        var folder = new DirectoryInfo(Path.Join(root, Folder));
        return (folder.Exists ? folder.GetFiles() : [])
            .Where(link => s_uniqueDiskNames.Any(prefix => link.Name.StartsWith(prefix, StringComparison.Ordinal)))
            .Where(link => !link.Name.Contains("-part", StringComparison.Ordinal))
            .Select(link => $"{Folder}/{link.Name}")
            .Order(StringComparer.Ordinal)
            .ToList();
    }

    private static string? ReadBmcAddress()
    {
        try
        {
            var settings = HostProgram.Run("ipmitool", ["lan", "print"], limit: TimeSpan.FromSeconds(15)).Output.Split('\n')
                .Select(line => line.Split(':', 2, StringSplitOptions.TrimEntries));
            var text = settings.FirstOrDefault(setting => setting[0] == "IP Address")?[^1];
            return IPAddress.TryParse(text, out var address) && !address.Equals(IPAddress.Any) ? text : null;
        }
        catch (HostException)
        {
            // Without ipmitool, the administrator is asked for the address.
            return null;
        }
    }
}
