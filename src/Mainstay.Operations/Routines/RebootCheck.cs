using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Local;
using Mainstay.Volumes.Core;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Routines;

/// <summary>Asks a node whether its next kernel has DRBD. Unlike <c>health</c>, it can ask a node that has left the cluster.</summary>
internal static class RebootCheck
{
    public static List<Surprise> Run(OperationContext context, string node)
    {
        var primitives = EffectiveResource.Primitives(CibTree.FindSection(CibSource.Of(context).Read(), "resources"));
        if (primitives.Select(primitive => QuestionOf(primitive, node)).OfType<ServiceQuestion>().FirstOrDefault() is not { } question)
        {
            return [];
        }

        var answer = ReadinessSurvey.Call(context, node, new ReadinessRequest([question], [], [], ChecksBoot: false));
        return
        [
            .. from found in answer?.Services.GetValueOrDefault(question.Resource)?.Observations ?? []
               where found is { Kind: ObservationKind.NextKernel, Problem: not null }
               let issue = new ReadinessIssue(ReadinessIssueKind.NextKernel, question.Resource, node, found.Subject, found.Problem!, "")
               select new Surprise($"next-kernel/{node}/{found.Subject}", ReadinessRules.FindingOf(issue).Summary),
        ];
    }

    private static ServiceQuestion? QuestionOf(EffectiveResource primitive, string node)
    {
        var parameters = new Dictionary<string, string>(StringComparer.Ordinal);
        if (VolumeParameters.IsVolume(primitive.Provider, primitive.Type))
        {
            var settings = new VolumeParameters(primitive.Parameter).Read();
            if (settings.CopyOn(node) is null) return null;
            foreach (var (name, value) in VolumeParameters.Write(settings)) parameters[name] = value;
        }
        else if (primitive is not { Provider: "linbit", Type: "drbd" })
        {
            return null;
        }

        var agent = $"ocf:{primitive.Provider}:{primitive.Type}";
        return new ServiceQuestion(primitive.Id, agent, parameters) { Node = node, MayBeActive = true };
    }
}
