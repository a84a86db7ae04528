using System.Globalization;
using static Mainstay.Operations.ShellScript;
using static Mainstay.Operations.Takeover.TakeoverFiles;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// Reads and exchanges the ring's files on a node. The files of both stacks are laid aside before the first step, so the exchange is a
/// copy that can be repeated in either direction.
/// </summary>
internal sealed class NodeRingFiles(NodeShell shell, string node)
{
    private const string Copy = """
        copy() {
            destination=$(readlink -f "$2")
            cp -p "$1" "$destination.new"
            sync "$destination.new"
            mv "$destination.new" "$destination"
            sync "${destination%/*}"
        }
        """;

    public RunningRing Read()
    {
        var conf = CorosyncConf.Parse(shell.Ask(node, $"cat {RingConf}") + "\n");
        var map = new RunningRingMap(shell.Ask(node, "corosync-cmapctl"));

        // The program on the disk may be newer than the process. The time of a file's status also shows a copy with an old date.
        var facts = shell.Ask(node, $$"""
            key={{Quote(conf.Find("totem")?["keyfile"] ?? RingKey)}}
            pid=$(pgrep --ns 1 --nslist pid -o -x 'corosync|mainstay-ring') || { echo 'no ring daemon runs' >&2; exit 1; }
            if [ "$(cat /proc/$pid/comm)" = corosync ]; then
                program=/proc/$pid/exe
                echo "running $("$program" -v | head -n 1)"
                echo "installed $(corosync -v | head -n 1)"
            fi
            [ -f "$key" ] || exit 0
            echo "digest $(sha256sum <"$key")"
            echo "size $(stat -L -c %s -- "$key")"
            echo "changed $(stat -L -c %.3Z -- "$key")"
            echo "changed $(stat -c %.3Z -- "$key")"
            echo "ticks-per-second $(getconf CLK_TCK)"
            echo "start-ticks $(cut -d ' ' -f 22 /proc/$pid/stat)"
            read -r uptime _ </proc/uptime
            echo "uptime $uptime"
            echo "now $(date +%s.%N)"
            """).Split('\n').Select(line => line.Split(' ', 2)).ToLookup(row => row[0], row => row[^1], StringComparer.Ordinal);
        var start = Number(facts["now"]) - Number(facts["uptime"]) + (Number(facts["start-ticks"]) / Number(facts["ticks-per-second"]));
        return new RunningRing(conf, map)
        {
            Corosync = CorosyncVersion.In(facts["running"].FirstOrDefault()),
            InstalledCorosync = CorosyncVersion.In(facts["installed"].FirstOrDefault()),
            KeyDigest = facts["digest"].FirstOrDefault(),
            KeySize = (int)(Number(facts["size"]) ?? 0),
            IsKeyNewer = start is null || Number(facts["changed"]) > start,
        };
    }

    public CorosyncConf? ReadKept()
    {
        var text = shell.Ask(node, $"[ ! -e {KeptConf} ] || cat {KeptConf}");
        return text.Length == 0 ? null : CorosyncConf.Parse(text);
    }

    /// <summary>Keeps the files of Corosync 2, and lays Mainstay's beside them.</summary>
    public void PrepareConversion(string conf, byte[]? key)
    {
        shell.Change(node, $"""
            {Copy}
            rm -f {KeptKey} {StagedKey}
            copy {RingConf} {KeptConf}
            cp -p {RingConf} {StagedConf}
            cat >{StagedConf}
            sync {StagedConf} {Folder}
            """, conf);
        if (key is null) return;
        shell.Change(node, $"""
            {Copy}
            [ ! -e {RingKey} ] || copy {RingKey} {KeptKey}
            cat >{StagedKey}
            chmod 400 {StagedKey}
            sync {StagedKey} {Folder}
            """, key);
    }

    /// <summary>Keeps Mainstay's files, in case the return to Corosync 2 is reversed.</summary>
    public void PrepareReturn() => CopyFiles((RingConf, RingKey), (StagedConf, StagedKey));

    public void Exchange(ClusterStack target) =>
        CopyFiles(target == ClusterStack.Mainstay ? (StagedConf, StagedKey) : (KeptConf, KeptKey), (RingConf, RingKey));

    private static double? Number(IEnumerable<string> texts) =>
        texts.Max(text => double.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : (double?)null);

    private void CopyFiles((string Conf, string Key) source, (string Conf, string Key) destination) => shell.Change(node, $"""
        {Copy}
        [ ! -e {source.Key} ] || copy {source.Key} {destination.Key}
        copy {source.Conf} {destination.Conf}
        """);
}
