using Mainstay.Cli.Commands.Pcs.Resources;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the defaults commands.</summary>
internal static class DefaultsDeclarations
{
    /// <summary>The commands under <c>GROUP defaults</c> and <c>GROUP op defaults</c>.</summary>
    public static IEnumerable<PcsCommand> For(string group)
    {
        foreach (var (words, section) in new[] { ($"{group} defaults", "rsc_defaults"), ($"{group} op defaults", "op_defaults") })
        {
            const string Options = "all no-expire-check output-format";
            yield return new(words, "[config | NAME=VALUE...]", Options, (s, a) =>
                DefaultsCommands.ConfigOrUpdate(s, a, section));
            yield return new(words + " config", "[--full]", Options, (s, a) => DefaultsCommands.Config(s, a, section));
            yield return new(words + " update", "NAME=VALUE...", "dry-run", (s, a) => DefaultsCommands.Update(s, a, section));
            yield return new(words + " set create", "[OPTION=VALUE...] [meta NAME=VALUE...] [rule EXPRESSION]", "dry-run", (s, a) =>
                DefaultsCommands.Create(s, a, section));
            yield return new(words + " set update", "SETID [meta NAME=VALUE...]", "dry-run", (s, a) => DefaultsCommands.UpdateSet(s, a, section));
            yield return new(words + " set delete|remove", "SETID...", "dry-run", (s, a) => DefaultsCommands.Delete(s, a, section));
        }
    }
}
