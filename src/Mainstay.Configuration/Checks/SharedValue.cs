using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Edits;

namespace Mainstay.Configuration.Checks;

/// <summary>A value that several resources of an agent have, although it must be unique.</summary>
/// <param name="Key">Identifies the agent, the parameters and their values in any version of the configuration.</param>
/// <param name="Agent">The agent.</param>
/// <param name="Parameters">The parameters whose values must be unique together.</param>
/// <param name="Users">The resources that have the value.</param>
internal sealed record SharedValue(
    string Key, AgentId Agent, List<AgentParameter> Parameters, IEnumerable<XElement> Users)
{
    /// <summary>The values that a primitive shares. The work does not grow with the number of their users.</summary>
    public static IEnumerable<SharedValue> Of(CheckedCib cib, XElement primitive)
    {
        if (primitive.Name != "primitive" || ConfiguredAgent.AgentOf(primitive) is not { } agent) yield break;
        var groups = (cib.Host.Describe(agent)?.Parameters ?? [])
            .Where(parameter => parameter.UniqueGroup.Length > 0 || parameter.IsUnique)
            .GroupBy(GroupName, StringComparer.Ordinal);
        foreach (var group in groups)
        {
            if (group.All(parameter => string.IsNullOrEmpty(ValueOf(primitive, parameter.Name))))
            {
                continue;
            }

            var key = KeyOf(primitive, group);
            var users = cib.Primitives($"{agent} {group.Key}", other => KeyOf(other, group))[key];
            if (users.Skip(1).Any()) yield return new SharedValue(key, agent, [.. group], users);
        }
    }

    /// <summary>The finding about one of the users. It names all others.</summary>
    public Report ToFinding(XElement primitive)
    {
        var id = primitive.Id();
        var names = Parameters.ConvertAll(parameter => parameter.Name)
            .FindAll(name => !string.IsNullOrEmpty(ValueOf(primitive, name)));
        var values = string.Join("', '", names.Select(name => ValueOf(primitive, name)));
        var others = OptionNames.Quoted(Users.Where(user => user != primitive).Select(user => user.Id()));
        var problem = Message.Of(
            "value-used-by-others",
            $"Value '{values:value}' of option {OptionNames.Quoted(names):options} is not unique across "
            + $"'{Agent:agent}' resources. Following resources are configured with the same value of the option: "
            + $"{others:resources}");
        var ids = Users.Select(user => user.Id()).Order(StringComparer.Ordinal);
        return Classify(id, problem)
            .With("option", names[0]).With("value", values).With("resources", string.Join(',', ids));
    }

    private static string? ValueOf(XElement primitive, string name) => primitive.Effective().OwnValues("instance_attributes")[name];

    private static string GroupName(AgentParameter parameter) =>
        parameter.UniqueGroup.Length > 0 ? parameter.UniqueGroup : " " + parameter.Name;

    private static string KeyOf(XElement primitive, IEnumerable<AgentParameter> parameters)
    {
        var pairs = parameters.Select(
            parameter => $"{parameter.Name}={ValueOf(primitive, parameter.Name)}");
        return string.Join('\0', pairs.Prepend(ConfiguredAgent.AgentOf(primitive)?.ToString()));
    }

    private Report Classify(string id, Message problem)
    {
        if (Parameters is not [{ IsUnique: true } parameter])
        {
            return Report.Error("parameter-group-not-unique", $"{id:id}: {problem:problem}");
        }

        // crmsh's manual shares values by reference, so crm needs a code that it can accept.
        if (Users.Count(user => NvSetEditor.Value(user, "instance_attributes", parameter.Name) is not null) < 2)
        {
            return Report.Error("inherited-value-not-unique", $"{id:id}: {problem:problem}");
        }

        return Report.Error("parameter-not-unique", $"{id:id}: {problem:problem}");
    }
}
