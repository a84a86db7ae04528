using Mainstay.Api;
using Mainstay.Operations.ServiceFiles;
using static Mainstay.Api.FactState;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Says whether a service would find its files and its data on another node: as findings, and as facts of its verdict.</summary>
internal sealed class FileRules(ClusterFacts cluster, HealthSurvey? survey)
{
    public const string Differ = "files-differ";
    public const string LocalData = "local-data";
    public const string NotKnown = "files-unknown";
    public const string Unproven = "files-unproven";
    public const string Refused = "files-refused";

    private Dictionary<string, FileService> Services => field ??=
        FileService.AllOf(cluster).Where(service => service.Nodes.Count > 1).ToDictionary(service => service.Name, StringComparer.Ordinal);

    private ILookup<string, SurveyedFiles> Surveyed => field ??=
        (survey?.Files ?? []).ToLookup(files => files.Service, StringComparer.Ordinal);

    public static Message WhoIsNewer(NewerSide newer, string model, string other) => newer switch
    {
        NewerSide.Model => Message.Of("files-newer", $"{model:node} has the newer files."),
        NewerSide.Other => Message.Of("files-newer-standby", $"They were changed on {other:node}, and not on {model:model}."),
        NewerSide.Both => Message.Of("files-both-changed", $"They were changed on both {model:model} and {other:node}."),
        _ => Message.Of("files-never-equal", $"They have differed since the first check, and {model:node} runs the service."),
    };

    public IEnumerable<HealthFinding> Find() =>
        (survey?.Files ?? []).Where(files => Services.ContainsKey(files.Service)).SelectMany(FindingsOf);

    /// <summary>The facts for a service that some nodes would take over.</summary>
    public IEnumerable<VerdictFact> FactsOf(string service, IEnumerable<string> successors)
    {
        // A survey of another situation has already made the answer unknown.
        if (survey?.Situation != cluster.Situation || Services.GetValueOrDefault(service) is not { Home: not null } known) return [];
        if (Surveyed[service].FirstOrDefault() is not { } files)
        {
            var summary = Message.Of("fact-files-unchecked", $"The files of {service:resource} were not compared.");
            return [Fact(FactKind.Files, Missing, service, summary)];
        }

        if (files.Failure is not null) return [Fact(FactKind.Files, Missing, service, DescribeFailure(files, files.Home, files.Failure))];
        var standbys = files.Standbys.Where(standby => successors.Contains(standby.Node, StringComparer.Ordinal));
        List<VerdictFact> facts = [OfData(files, known), .. standbys.Select(one => OfStandby(files, one) with { Node = one.Node })];
        if (OfUnproven(files) is { } unproven) facts.Add(Unless(unproven, FactKind.Files, Missing));
        return facts;
    }

    private static Message DescribeFailure(SurveyedFiles files, string node, Message reason) => Message.Of(
        "health-files-unchecked", $"The files of {files.Service:resource} could not be checked on {node:node}: {reason:reason}");

    private static Message Paths(IEnumerable<string> paths) =>
        HealthRules.Few([.. paths.Select(path => string.Concat(path.Select(letter => char.IsControl(letter) ? '?' : letter)))]);

    private static HealthFinding OfFailure(SurveyedFiles files, string node, Message reason) =>
        new(NotKnown, Unknown, HealthArea.Service, DescribeFailure(files, node, reason))
        {
            Node = node,
            Resource = files.Service,
            Command = HealthRules.Command("mainstay sync", files.Service, "--preview"),
        };

    private static HealthFinding OfNoFiles(SurveyedFiles files) => new(NotKnown, Unknown, HealthArea.Service, Message.Of(
        "health-files-none", $"No file of {files.Service:resource} is known, so its configuration is not compared between the nodes."))
    {
        Resource = files.Service,
        Evidence = [Message.Of("health-files-none-advice", "Name its files. If it has none, accept this finding.")],
        Command = HealthRules.Command("mainstay sync", files.Service) + " --file PATH",
    };

    // The files with which the service works are the safe ones, so only the evidence names the other direction.
    private static HealthFinding OfDifference(SurveyedFiles files, StandbyFiles standby)
    {
        var more = standby.Count > standby.Paths.Count
            ? Message.Of("health-files-more", $"{Paths(standby.Paths):paths}, and {standby.Count - standby.Paths.Count:count} more")
            : Paths(standby.Paths);
        var summary = Message.Of(
            "health-files-differ",
            $"{files.Service:resource} has other files on {standby.Node:node} than on {files.Home:model}: {more:paths}. "
            + $"{WhoIsNewer(standby.Newer, files.Home, standby.Node):newer}");
        var isEdited = standby.Newer is NewerSide.Other or NewerSide.Both;
        var reverse = HealthRules.Command("mainstay sync", files.Service, "--from", standby.Node);
        return new HealthFinding(Differ, Warning, HealthArea.Service, summary)
        {
            Node = standby.Node,
            Resource = files.Service,
            Subject = standby.Signature,
            Evidence = isEdited
                ? [Message.Of("health-files-reverse", $"If the files of {standby.Node:node} are right, run '{reverse:command}'.")]
                : [],
            Command = HealthRules.Command("mainstay sync", isEdited ? [files.Service, "--from", files.Home] : [files.Service]),
        };
    }

    private static HealthFinding OfProblem(SurveyedFiles files, string node, Message problem) => new(
        ReadinessRules.NotReady,
        Warning,
        HealthArea.Service,
        Message.Of("health-unfit", $"{files.Service:resource} might not serve its clients on {node:node}: {problem:reason}"))
    {
        Node = node,
        Resource = files.Service,
        Subject = problem.ValueOf("path") ?? problem.ValueOf("user") ?? problem.ValueOf("name"),
        Command = problem.Code switch
        {
            "files-service-user-missing" or "files-access-denied" => HealthRules.Command("id", problem.ValueOf("user")!),
            "files-login-missing" or "files-login-home" => HealthRules.Command("getent passwd", problem.ValueOf("user")!),
            "files-name-differs" => HealthRules.Command("getent hosts", problem.ValueOf("name")!),
            "files-address-of-node" => HealthRules.Command("grep -nF", problem.ValueOf("address")!, problem.ValueOf("path")!),
            "ready-path-missing" or "files-package-missing" or "files-write-denied" =>
                HealthRules.Command("namei -l", problem.ValueOf("path")!),
            _ => HealthRules.Command("df -h", problem.ValueOf("path") ?? "/"),
        },
    };

    // A place can also be a single file, whose name then has an extension.
    private IEnumerable<Message> OfferVolume(SurveyedFiles files)
    {
        var folders = files.LocalData.Select(place => place.Path).Where(path => !Path.HasExtension(path) && MovableFolders.IsMovable(path));
        string[] options = [.. folders.SelectMany(folder => new[] { "--data", folder })];
        if (options.Length == 0 || Services[files.Service].Units is not [var unit, ..]) yield break;
        var command = UnfinishedProtection.CommandStart + ShellScript.Words([unit, .. options]);
        yield return Message.Of("health-local-data-offer", $"To mirror the data between two nodes, run: {command:command}");
    }

    private HealthFinding OfLocalData(SurveyedFiles files) => new(LocalData, Warning, HealthArea.Service, Message.Of(
        "health-local-data",
        $"{files.Service:resource} keeps data in {Paths(files.LocalData.Select(place => place.Path)):paths} on its node's own disk. "
        + $"A failover would leave the data behind."))
    {
        Resource = files.Service,
        Subject = string.Join(',', files.LocalData.Select(place => place.Path)),
        Evidence =
        [
            .. OfferVolume(files),
            Message.Of(
                "health-local-data-advice",
                "Put the data on a shared disk, with the option --filesystem of 'mainstay protect'. Run the command below only if the "
                + "service can do without them."),
            Message.Of("health-local-data-files", "If only you change such a folder, let 'mainstay sync' copy it, with the option --file."),
        ],
        Command = HealthRules.Command("mainstay resource meta", files.Service, $"{FileChoices.LocalDataAttribute}=true"),
    };

    private IEnumerable<HealthFinding> FindingsOf(SurveyedFiles files)
    {
        if (files.Failure is { } failure)
        {
            if (IsNews(files.Home, files.IsOfOtherRelease)) yield return OfFailure(files, files.Home, failure);
            yield break;
        }

        if (files.FileCount == 0) yield return OfNoFiles(files);
        if (OfUnproven(files) is { } unproven) yield return unproven;
        if (files.LocalData.Count > 0 && !Services[files.Service].Choices.AcceptsLocalData) yield return OfLocalData(files);
        foreach (var standby in files.Standbys.Where(standby => cluster.Members.Exists(node => node.Name == standby.Node)))
        {
            if (standby.Failure is { } reason && IsNews(standby.Node, standby.IsOfOtherRelease))
            {
                yield return OfFailure(files, standby.Node, reason);
            }

            if (standby.Count > 0) yield return OfDifference(files, standby);
            foreach (var problem in standby.Problems) yield return OfProblem(files, standby.Node, problem);
        }
    }

    // While a standby has other files, it still has the earlier ones, and their difference is the finding.
    private HealthFinding? OfUnproven(SurveyedFiles files) => files switch
    {
        { IsRefused: true } => new HealthFinding(Refused, Warning, HealthArea.Service, Message.Of(
            "health-files-refused",
            $"The server's own test refuses the files of {files.Service:resource} on {files.Home:node}, so its next start would fail."))
        {
            Node = files.Home,
            Resource = files.Service,
            Subject = files.UnprovenSignature,
            Command = HealthRules.Command("mainstay sync", files.Service, "--preview"),
        },
        { Unproven.Count: > 0 } when files.Standbys.Any(standby => !HasOpenDifference(files, standby)) =>
            new HealthFinding(Unproven, Notice, HealthArea.Service, Message.Of(
                "health-files-unproven",
                $"{files.Service:resource} has not started since {Paths(files.Unproven):paths} changed, "
                + $"and no test has proven that it can start with those files."))
            {
                Resource = files.Service,
                Subject = files.UnprovenSignature,
                Command = HealthRules.Command("mainstay sync", files.Service, "--restart"),
            },
        _ => null,
    };

    private bool HasOpenDifference(SurveyedFiles files, StandbyFiles standby) =>
        standby.Count > 0 && cluster.Acceptances.Find(OfDifference(files, standby)) is null;

    // An upgrade passes through mixed releases, and a silent node has a finding of its own.
    private bool IsNews(string node, bool isOfOtherRelease) =>
        !isOfOtherRelease && survey!.Hosts.Any(host => host.Node == node && host.Inspection is not null);

    private VerdictFact Fact(FactKind kind, FactState state, string service, Message summary) =>
        new(kind, state, FactSource.Inspection, summary) { Resource = service, AgeMs = survey?.AgeAt(cluster.Time) };

    private VerdictFact Unless(HealthFinding finding, FactKind kind, FactState state) => cluster.Acceptances.Find(finding) is null
        ? Fact(kind, state, finding.Resource!, finding.Summary)
        : Fact(kind, Holds, finding.Resource!, Message.Of(
            "fact-accepted", $"An administrator has accepted this: {finding.Summary:finding}"));

    private VerdictFact OfData(SurveyedFiles files, FileService service)
    {
        if (files.LocalData.Count == 0)
        {
            var none = Message.Of(
                "fact-no-local-data", $"No data of {files.Service:resource} was found on the own disks of {files.Home:node}.");
            return Fact(FactKind.Data, Holds, files.Service, none);
        }

        if (!service.Choices.AcceptsLocalData)
        {
            var isCertain = files.LocalData.Any(place => place.Evidence == DataEvidence.Certain);
            return Unless(OfLocalData(files), FactKind.Data, isCertain ? Fails : Missing);
        }

        var paths = Paths(files.LocalData.Select(place => place.Path));
        return Fact(FactKind.Data, Holds, files.Service, Message.Of(
            "fact-local-data-chosen", $"{files.Service:resource} is meant to keep its own data in {paths:paths} on each node."));
    }

    private HealthFinding? OpenProblem(SurveyedFiles files, StandbyFiles standby) => standby.Problems
        .Select(problem => OfProblem(files, standby.Node, problem))
        .FirstOrDefault(finding => cluster.Acceptances.Find(finding) is null);

    private VerdictFact OfStandby(SurveyedFiles files, StandbyFiles standby) => standby switch
    {
        { Failure: { } reason } => Fact(FactKind.Files, Missing, files.Service, DescribeFailure(files, standby.Node, reason)),
        _ when OpenProblem(files, standby) is { } problem => Fact(FactKind.Files, Missing, files.Service, problem.Summary),
        { Count: > 0 } => Unless(OfDifference(files, standby), FactKind.Files, Missing),
        _ when files.FileCount == 0 => Unless(OfNoFiles(files), FactKind.Files, Missing),
        _ => Fact(FactKind.Files, Holds, files.Service, Message.Of(
            "fact-files-equal", $"{standby.Node:node} has the same files of {files.Service:resource} as {files.Home:model}.")),
    };
}
