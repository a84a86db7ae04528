using System.Xml.Linq;
using CibBoolean = Mainstay.Cib.CibBoolean;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Configuration.Edits;

/// <summary>The values that hold a resource or a node back: they stop it, or take it out of the cluster's care.</summary>
public static class HoldSwitches
{
    /// <summary>Whether a name is such a switch of its owner.</summary>
    public static bool IsSwitch(XElement owner, string kind, string name) => owner.Name == "node"
        ? kind == EffectiveResource.ParameterSet && name is "standby" or "maintenance"
        : CibTree.IsResource(owner) && kind == EffectiveResource.MetaSet && name is "target-role" or "is-managed" or "maintenance";

    /// <summary>The usual spelling of a value that holds its owner back, or null for any other value.</summary>
    public static string? HoldOf(string name, string? value) => name switch
    {
        "target-role" when value?.ToUpperInvariant() is "STOPPED" => "Stopped",
        "target-role" when value?.ToUpperInvariant() is "UNPROMOTED" or "SLAVE" => "Unpromoted",
        "is-managed" when CibBoolean.Parse(value) == false => "false",
        "maintenance" or "standby" when CibBoolean.IsTrue(value) => "true",
        _ => null,
    };

    /// <summary>The value that overrides a hold.</summary>
    public static string ReleaseOf(string name) => name switch
    {
        "target-role" => "Started",
        "is-managed" => "true",
        "standby" => "off",
        _ => "false",
    };
}
