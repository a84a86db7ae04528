using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Operations.Volumes;

/// <summary>Says how to give the owners of some files the same numbers on another node.</summary>
internal static class FolderOwners
{
    private const int FirstLoginId = 1000;

    /// <summary>Files keep the numbers of their owners, so each number must mean the same on the other node.</summary>
    /// <param name="lookups">What the other node knows about the owners.</param>
    /// <param name="home">The node that has the data.</param>
    /// <param name="other">The other node.</param>
    public static IEnumerable<Report> OfOwners(IEnumerable<OwnerLookup> lookups, string home, string other)
    {
        var unlike = lookups.Where(lookup => lookup.Asked.Name is not null && lookup.IdOfName != lookup.Asked.Id).ToList();

        // A new user needs its group.
        foreach (var lookup in unlike.OrderBy(lookup => !lookup.Asked.IsGroup))
        {
            var (isGroup, id, name) = lookup.Asked;
            var owner = isGroup
                ? Message.Of("protect-data-group", $"the group {name:name}")
                : Message.Of("protect-data-user", $"the user {name:name}");
            var hasOwnGroup = unlike.Exists(entry => entry.Asked.IsGroup && entry.Asked.Name == name);
            var commands = string.Join(" && ", Alignment(lookup, hasOwnGroup));
            yield return lookup.NameOfId is { } holder
                ? Report.Error(
                    "protect-data-number-taken",
                    $"{owner:owner} has the number {id:number} on {home:node}, which {other:other} has given to {holder:holder}. "
                    + $"Choose a free number NEW, end the processes of both, and run this on {other:_}: {commands:command}")
                : Report.Error(
                    "protect-data-number-differs",
                    $"{owner:owner} has the number {id:number} on {home:node}, but not on {other:other}. "
                    + $"Run this there: {commands:command}");
        }
    }

    private static IEnumerable<string> Alignment(OwnerLookup lookup, bool hasOwnGroup)
    {
        var (isGroup, id, name) = lookup.Asked;
        var option = isGroup ? "--gid" : "--uid";
        if (lookup.NameOfId is { } holder) yield return Renumber(holder, $"{id}", "NEW");
        string[] kind = id < FirstLoginId ? ["--system"] : [];
        string[] group = !isGroup && hasOwnGroup ? ["--gid", name!] : [];
        yield return lookup.IdOfName is { } old
            ? Renumber(name!, $"{old}", $"{id}")
            : ShellScript.Words([isGroup ? "groupadd" : "useradd", .. kind, option, $"{id}", .. group, name!]);

        string Renumber(string account, string before, string after)
        {
            var (program, test, change) = isGroup ? ("groupmod", "-gid", "chgrp") : ("usermod", "-uid", "chown");
            var renumbering = ShellScript.Words([program, option, after, account]);
            return $"{renumbering} && find / -xdev {test} {before} -exec {change} -h {after} {{}} +";
        }
    }
}
