namespace Mainstay.Operations.ServiceFiles;

/// <summary>What the name of a path says on any Linux host. It knows no single server.</summary>
internal static class ServicePaths
{
    // A copy of these would give a node the identity, the accounts or the network of another.
    private static readonly HashSet<string> s_ofHost = Set(
        "/boot /dev /proc /run /sys /tmp /var/lock /var/log /var/run /var/tmp /var/lib/dpkg /var/lib/rpm /var/lib/systemd",
        "/etc/corosync /etc/pacemaker /etc/mainstay /var/lib/corosync /var/lib/mainstay /var/lib/pacemaker /var/lib/pcsd",
        "/etc/passwd /etc/shadow /etc/group /etc/gshadow /etc/subuid /etc/subgid /etc/sudoers /etc/sudoers.d /etc/security",
        "/etc/hostname /etc/hosts /etc/machine-id /etc/mailname /etc/resolv.conf /etc/nsswitch.conf /etc/krb5.keytab",
        "/etc/ssh /etc/networks",
        "/etc/network /etc/netplan /etc/NetworkManager /etc/systemd/network /etc/sysconfig/network-scripts /etc/sysconfig/network",
        "/etc/dhcp/dhclient.conf /etc/dhcp/dhclient-enter-hooks.d /etc/dhcp/dhclient-exit-hooks.d /etc/drbd.d /etc/booth",
        "/etc/fstab /etc/crypttab /etc/mtab /etc/iscsi /etc/lvm /etc/selinux /etc/localtime /etc/timezone /etc/os-release",
        "/etc/alternatives /etc/ld.so.cache /etc/profile /etc/environment /etc/shells /etc/motd /etc/issue /etc/default/locale",
        "/etc/ssl/certs/ca-certificates.crt /etc/pki/ca-trust /etc/ssl/certs/ssl-cert-snakeoil.pem /etc/ssl/private/ssl-cert-snakeoil.key");

    // Many programs keep files in these, so none of them belongs to one service as a whole.
    private static readonly HashSet<string> s_sharedFolders = Set(
        "/ /bin /etc /home /lib /lib64 /media /mnt /opt /root /sbin /srv /usr /var",
        "/usr/local /usr/local/bin /usr/local/etc /usr/local/games /usr/local/lib /usr/local/sbin /usr/local/share",
        "/var/backups /var/cache /var/empty /var/lib /var/lib/misc /var/local /var/opt /var/spool /var/spool/cron",
        "/etc/ssl /etc/ssl/certs /etc/ssl/private /etc/pki /etc/pki/tls /etc/pki/tls/certs /etc/pki/tls/private /etc/letsencrypt",
        "/etc/apparmor.d /etc/apt /etc/avahi /etc/bash_completion.d /etc/cron.d /etc/cron.daily /etc/cron.hourly /etc/cron.monthly",
        "/etc/cron.weekly /etc/dbus-1 /etc/default /etc/init /etc/init.d /etc/insserv.conf.d /etc/ld.so.conf.d /etc/logcheck",
        "/etc/logrotate.d /etc/modprobe.d /etc/monit /etc/opt /etc/pam.d /etc/ppp /etc/profile.d /etc/rc.d /etc/resolvconf",
        "/etc/rsyslog.d /etc/runit /etc/sv /etc/sysconfig /etc/sysctl.d /etc/systemd /etc/systemd/system /etc/tmpfiles.d",
        "/etc/udev /etc/ufw /etc/xinetd.d /etc/containers /etc/containers/systemd /etc/networkd-dispatcher");

    private static readonly HashSet<string> s_byproducts = Set(".pyc .pid .lock .log .sock .swp .before-mainstay");
    private static readonly HashSet<string> s_leftovers = Set(
        ".bak .old .orig .save .dpkg-dist .dpkg-new .dpkg-old .dpkg-bak .ucf-dist .ucf-new .ucf-old .rpmnew .rpmsave .rpmorig");

    private static readonly HashSet<string> s_settings = Set(
        ".conf .cfg .cnf .cf .ini .yaml .yml .toml .json .properties .env .xml .service .socket .timer .path .container");

    private static readonly HashSet<string> s_credentials = Set(".pem .crt .cer .key .p12 .pfx .jks .htpasswd .keytab");

    /// <summary>Whether a path is absolute, and has no part that is empty or only dots.</summary>
    public static bool IsNormal(string path) =>
        path is ['/', _, ..] && !path.Contains('\0', StringComparison.Ordinal) && !path.Split('/').Skip(1).Any(IsEmptyOrDots);

    /// <summary>Whether a path is a folder, or lies below it.</summary>
    public static bool IsWithin(string path, string folder) =>
        path.StartsWith(folder, StringComparison.Ordinal) && (path.Length == folder.Length || path[folder.Length] == '/');

    /// <summary>Whether a path is one of some folders, or lies below one.</summary>
    public static bool IsWithinAny(string path, params IEnumerable<string> folders) => folders.Any(folder => IsWithin(path, folder));

    /// <summary>A path and the folders above it, without the root.</summary>
    public static IEnumerable<string> SelfAndParents(string path)
    {
        for (var end = path.Length; end > 0; end = path.LastIndexOf('/', end - 1)) yield return path[..end];
    }

    /// <summary>Whether a path belongs to the host itself, or is gone after a boot. It is never copied.</summary>
    public static bool IsOfHost(string path) =>
        SelfAndParents(path).Any(part => s_ofHost.Contains(part) || part.EndsWith("/.ssh", StringComparison.Ordinal));

    /// <summary>Whether a path that belongs to the host lies in a folder.</summary>
    public static bool HoldsFilesOfHost(string folder) => s_ofHost.Any(path => IsWithin(path, folder));

    public static bool IsSharedFolder(string path) => s_sharedFolders.Contains(path) || Path.GetDirectoryName(path) == "/home";

    /// <summary>Whether only packages should put files there.</summary>
    public static bool IsOfDistribution(string path) =>
        IsWithinAny(path, "/usr", "/lib", "/lib64", "/bin", "/sbin") && !IsWithin(path, "/usr/local");

    /// <summary>Whether a running program or an editor makes such a file by itself.</summary>
    public static bool IsByproduct(string path) => s_byproducts.Contains(Path.GetExtension(path))
        || SelfAndParents(path).Any(part => Path.GetFileName(part) is "__pycache__" or ".git" or "lost+found")
        || Path.GetFileName(path) == Host.EntryWriter.TemporaryName;

    /// <summary>Whether a file is a spare copy that no server loads. Some load every file in a folder such as sites-enabled.</summary>
    public static bool IsLeftover(string path) => (path.EndsWith('~') || s_leftovers.Contains(Path.GetExtension(path)))
        && Path.GetDirectoryName(path)?.EndsWith("-enabled", StringComparison.Ordinal) != true;

    /// <summary>Whether a path has a version such as 3.11 or so.6 in it.</summary>
    public static bool HasVersion(string path) => path.Split('.').Skip(1).Any(part => part is [>= '0' and <= '9', ..]);

    public static bool HasSettingsName(string path) => s_settings.Contains(Path.GetExtension(path));

    public static bool HasCredentialsName(string path) => s_credentials.Contains(Path.GetExtension(path));

    private static bool IsEmptyOrDots(string part) => part is "" or "." or "..";

    private static HashSet<string> Set(params string[] lines) =>
        [with(StringComparer.Ordinal), .. lines.SelectMany(line => line.Split(' '))];
}
