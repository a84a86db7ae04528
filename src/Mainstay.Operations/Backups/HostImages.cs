using System.Text;
using System.Xml.Linq;
using Mainstay.Hosts.Backups;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Backups;

/// <summary>Takes images from hosts, and puts images on hosts.</summary>
internal sealed class HostImages(HostSession session)
{
    /// <summary>Takes the images of nodes.</summary>
    /// <exception cref="CommandFailure">A node fails, or none has one of the included paths.</exception>
    public List<HostImage> Collect(IEnumerable<string> nodes, XDocument cib, IReadOnlyList<string> included)
    {
        var paths = included.Select(CheckIncluded).ToList();
        var programs = NeededPrograms.Of(cib, session.ReadRing());
        var call = OwnCalls.Image.With(new ImageRequest([.. programs], paths));
        var images = Peers.All(nodes, node => Call(node, call) with { Node = node });
        var saved = images.SelectMany(image => image.Files.Append(image.RingConfiguration)).Select(file => file.Path);
        if (paths.Except(saved, StringComparer.Ordinal).FirstOrDefault() is { } missing)
        {
            throw CommandFailure.Of(
                "backup-include-missing", $"'{missing:path}' is not a file or folder: correct the value of 'include'");
        }

        return images;
    }

    /// <summary>Notes what the hosts lack for their images.</summary>
    public void Check(IReadOnlyList<HostImage> images, Checkup checkup)
    {
        var answers = Send(images, OwnCalls.CheckImage.With);
        foreach (var (image, missing) in images.Zip(answers))
        {
            foreach (var package in missing.Packages)
            {
                checkup.Add(image.Node, "package", Message.Of(
                    "restore-package-missing", $"the cluster needs {package:package}: install it there"));
            }

            foreach (var owner in missing.Owners)
            {
                checkup.Add(image.Node, "user", Message.Of(
                    "restore-owner-missing", $"some files belong to {owner:owner}: create that user and group there"));
            }
        }
    }

    /// <summary>Writes the images. No host gets corosync.conf before all have their other files.</summary>
    public void Write(IReadOnlyList<HostImage> images, string? cib, RepeatableSteps steps)
    {
        var nodes = Message.Join(ListStyle.And, images.Select(image => image.Node));
        steps.Take(
            Message.Of("restore-step-clear", $"Setting aside earlier cluster files on {nodes:nodes}"),
            () => Send(images, _ => OwnCalls.RestoreClear.With(NoData.Value)));
        steps.Take(
            Message.Of("restore-step-files", $"Writing keys, secrets, settings and agents on {nodes:nodes}"),
            () => Send(images, image => OwnCalls.RestoreFiles.With(new RestoredFiles(image, cib))));
        steps.Take(
            Message.Of("restore-step-ring", $"Writing corosync.conf on {nodes:nodes}"),
            () => Send(images, OwnCalls.RestoreRing.With));
        foreach (var image in images.Where(HasAgentSettings))
        {
            session.Emit(Report.Info(
                "restore-agent-settings",
                $"{image.Node:node}: the settings of the node agent take effect after 'systemctl restart mainstay-node'"));
        }
    }

    /// <summary>Enables the units of the images.</summary>
    public void Enable(IReadOnlyList<HostImage> images, RepeatableSteps steps) => steps.Take(
        Message.Of("restore-step-boot", "Setting what starts at boot"),
        () => Send(images, image => OwnCalls.RestoreBoot.With(image.Enabled)));

    private static bool Overlap(string one, string other) =>
        (one.TrimEnd('/') + "/").StartsWith(other.TrimEnd('/') + "/", StringComparison.Ordinal)
        || (other.TrimEnd('/') + "/").StartsWith(one.TrimEnd('/') + "/", StringComparison.Ordinal);

    private bool HasAgentSettings(HostImage image)
    {
        var paths = session.Paths;
        var content = image.ContentOf(paths.InEtc("default/pcsd")) ?? image.ContentOf(paths.InEtc("sysconfig/pcsd"));
        var settings = AgentSettings.Assignments(Encoding.UTF8.GetString(content ?? []));
        return settings.Any(setting => setting.Value.Length > 0);
    }

    // Mainstay's own folders would bring back stale state, and the identity of another host.
    private string CheckIncluded(string path)
    {
        string[] own = [session.Paths.StateDir, session.Paths.AgentDir, session.Paths.RunDir];
        if (path.StartsWith('/'))
        {
            var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
            if (!own.Any(folder => Overlap(folder, full))) return full;
        }

        throw CommandFailure.Of(
            "backup-include-invalid",
            $"'{path:path}' cannot be included: give an absolute path outside {OptionNames.Quoted(own):folders}");
    }

    private List<T> Send<T>(IReadOnlyList<HostImage> images, Func<HostImage, PreparedCall<T>> makeCall)
        where T : class
    {
        var calls = images.ToDictionary(image => image.Node, makeCall, StringComparer.Ordinal);
        return Peers.All(images.Select(image => image.Node), node => Call(node, calls[node]));
    }

    private T Call<T>(string node, PreparedCall<T> call)
        where T : class =>
        session.Peers.AskIfKnown(node, call) ?? throw new HostException(Message.Of(
            "backup-agent-too-old", "its node agent is too old for this command: install this release there"));
}
