using System.Text.RegularExpressions;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks that Python finds the modules that a service imports. It runs none of them.</summary>
/// <param name="paths">Runs the interpreter with the rights of the service.</param>
/// <param name="interpreter">The path of the interpreter.</param>
/// <param name="searchPath">The value of <c>PYTHONPATH</c>.</param>
internal sealed partial class PythonProbe(PathProbe paths, string interpreter, string searchPath)
{
    // The first entry of sys.path is the working directory of this check, which has nothing to do with the service.
    private const string PrintMissing = "import sys; sys.path = [p for p in sys.path if p]; from importlib.util import find_spec; "
        + "sys.path += filter(None, sys.argv[1].split(':')); print(*[name for name in sys.argv[2:] if not find_spec(name)])";

    // An indented import may be optional.
    [GeneratedRegex(
        @"^(?:from (?<names>\w+)[\w.]* import|import (?<names>[\w., ]+))", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex Import { get; }

    public static bool IsInterpreter(string program) => Path.GetFileName(program).StartsWith("python3", StringComparison.Ordinal);

    /// <summary>The outermost packages that a script imports in any case.</summary>
    public static IEnumerable<string> ImportsOf(string code) => Import.Matches(code)
        .SelectMany(import => import.Groups["names"].Value.Split(','))
        .Select(name => name.Trim().Split('.', ' ')[0])
        .Where(name => name.Length > 0)
        .Distinct(StringComparer.Ordinal);

    public void CheckArguments(IReadOnlyList<string> arguments, Need need)
    {
        switch (arguments.SkipWhile(word => word is "-u" or "-B" or "-O").ToList())
        {
            case ["-m", var module, ..]:
                CheckModules([module.Split('.')[0]], ownFolder: "", need);
                break;
            case [['/', ..] script, ..] when paths.CheckFile(script, need):
                CheckScript(script, need);
                break;
        }
    }

    public void CheckScript(string script, Need need)
    {
        var found = paths.Service.Tools.Resolver.Resolve(script).Path;
        CheckModules([.. ImportsOf(ProbeTools.ReadText(found) ?? "")], Path.GetDirectoryName(found) ?? "", need);
    }

    private void CheckModules(List<string> modules, string ownFolder, Need need)
    {
        // Python's own search path can lead to a shared disk, on which only the working node would find the module.
        if (modules.Count == 0 || paths.Service.Tools.HasClusterStorage) return;
        if (paths.Service.Question.FollowsUnknownProvider) need = Need.Optional;
        var folders = searchPath.Split(':').Append(ownFolder).Where(folder => folder.StartsWith('/'));
        var result = paths.Run([interpreter, "-B", "-s", "-c", PrintMissing, string.Join(':', folders), .. modules]);
        if (result.Code != 0) return;
        var missing = result.Output.Split();
        foreach (var module in modules)
        {
            var problem = Message.Of("ready-python-module-missing", $"{interpreter:program} cannot find the module {module:module}");
            var isMissing = missing.Contains(module, StringComparer.Ordinal);
            var command = HealthRules.Command("python3 -c", $"import {module}");
            paths.Service.Note(ObservationKind.Program, $"python:{module}", need, command, isMissing ? problem : null);
        }
    }
}
