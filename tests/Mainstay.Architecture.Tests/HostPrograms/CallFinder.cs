using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests.HostPrograms;

/// <summary>One call of a program. The program is <see cref="TextTracer.Unknown"/> if the code does not name it.</summary>
internal sealed record ProgramCall(string Program, IReadOnlyList<string> Options, string Place)
{
    public string File => Place.Split(':')[0];
}

/// <summary>
/// Finds the calls of programs. In C#, it begins where a process is started, and follows the words back through all callers.
/// A new wrapper therefore needs no entry here.
/// </summary>
internal sealed class CallFinder
{
    private static readonly string[] s_builtIns =
    [
        ".", ":", "[", "break", "cd", "command", "continue", "echo", "eval", "exec", "exit", "export", "false", "kill", "local",
        "mapfile", "printf", "read", "return", "set", "shift", "trap", "true", "type", "ulimit", "umask", "unset", "wait",
    ];

    private readonly CodeIndex _code;
    private readonly TextTracer _tracer;
    private readonly List<ProgramCall> _calls = [];
    private readonly HashSet<(string Name, string Scope)> _functions = [];
    private readonly HashSet<string> _followed = new(StringComparer.Ordinal);

    public CallFinder(CSharpCompilation compilation)
    {
        _code = new CodeIndex(compilation);
        _tracer = new TextTracer(_code);
        foreach (var (start, commands) in Starts())
        {
            foreach (var command in commands) AddCommand(WordsOf(command), ProductCode.Place(start));
        }
    }

    public List<ProgramCall> Calls => _calls.FindAll(call => !_functions.Contains((call.Program, ScopeOf(call.Place))));

    /// <summary>Adds the commands of a file of the package, if it is of a kind that has any.</summary>
    public void AddFile(string file, string text)
    {
        var pattern = Path.GetExtension(file) switch
        {
            ".service" or ".conf" => @"^Exec\w+=[-+!@]*(.*)",
            ".spec" => @"^%(?:pre|post|trigger).*\n((?:[^%\n].*\n|\n)*)",
            ".sh" => "((?s).+)",
            _ => @"\A#!.*sh\n((?s).+)|(?:pre|post)rotate\n((?s).+?)endscript",
        };
        foreach (Match match in Regex.Matches(text, pattern, RegexOptions.Multiline))
        {
            AddScript(match.Groups[1].Value + match.Groups[2].Value, file, arguments: []);
        }
    }

    private static string[] WordsOf(string list) => list.Split(TextTracer.Separator, StringSplitOptions.RemoveEmptyEntries);

    // The scripts of one project, or of one part of the package, share their functions.
    private static string ScopeOf(string place) => string.Join('/', place.Split('/').Take(2));

    private IEnumerable<(SyntaxNode Start, string[] Commands)> Starts()
    {
        foreach (var creation in Creations("ProcessStartInfo"))
        {
            yield return (creation, creation.ArgumentList is { Arguments: [_, ..] given } ? _tracer.ListOf(given) : [TextTracer.Unknown]);
        }

        foreach (var creation in Creations("ProcessSpec"))
        {
            var settings = creation.DescendantNodes().OfType<AssignmentExpressionSyntax>();
            yield return (creation, _tracer.ListOf(settings.Where(setting => $"{setting.Left}" is "Path" or "Arguments")));
        }

        // The node agent gives the text of this call to a shell.
        foreach (var method in _code.Mentions("With").Where(method => $"{method}" == "OwnCalls.Run.With"))
        {
            var scripts = _tracer.ListOf(((InvocationExpressionSyntax)method.Parent!).ArgumentList.Arguments);
            yield return (method, Array.ConvertAll(scripts, script => string.Join(TextTracer.Separator, "sh", "-c", script)));
        }

        // execv gets pointers, so its words are taken from the first list of the calling method.
        foreach (var method in _code.Mentions("execv"))
        {
            var body = method.FirstAncestorOrSelf<MethodDeclarationSyntax>()!;
            yield return (method, _tracer.Trace(body.DescendantNodes().OfType<CollectionExpressionSyntax>().FirstOrDefault()));
        }
    }

    private IEnumerable<BaseObjectCreationExpressionSyntax> Creations(string type) => _code.Mentions(type)
        .SelectMany(mention => mention.Parent!.DescendantNodesAndSelf().OfType<BaseObjectCreationExpressionSyntax>())
        .Where(creation => _code.SymbolOf(creation)?.ContainingType?.Name == type);

    /// <summary>The arguments are the values of <c>$0</c>, <c>$1</c> and so on.</summary>
    private void AddScript(string script, string place, string[] arguments)
    {
        foreach (Match function in Regex.Matches(script, @"(\w+)\(\) *[{(]")) _functions.Add((function.Groups[1].Value, ScopeOf(place)));
        foreach (var words in ShellReader.Commands(script))
        {
            AddCommand([.. words.SelectMany(word => word == "$@" && arguments.Length > 1 ? arguments[1..] : [word])], place);
        }
    }

    /// <summary>A parameter in the place of one operand may hold an option, so it is followed too, but only for one step.</summary>
    private void AddCommand(string[] words, string place, bool followsOperands = true)
    {
        if (words is [] or ["command", "-v", ..]) return;
        if (ParametersIn(words[0]).FirstOrDefault() is { } chosen && !IsScript(words[0])) Follow(words, chosen, place, followsOperands);
        else if (IsScript(words[0])) AddScript(string.Join(' ', words), place, arguments: []);
        else if (words is ["trap", var script, ..]) AddScript(script, place, arguments: []);
        else if (words is ["set", "--", .. var stored]) AddCommand(stored, place);
        else AddCall(words, place, followsOperands);

        static bool IsScript(string word) => Regex.IsMatch(word, @"\s|^\w+=");
    }

    private void AddCall(string[] words, string place, bool followsOperands)
    {
        var name = Path.GetFileName(words[0]);
        var program = Regex.IsMatch(name, @"^\w[\w.+-]*$") ? name : TextTracer.Unknown;
        var (options, command) = ProgramSyntax.Of(program).Read(words[1..]);
        if (program is not ("sh" or "bash")) AddCommand(command, place);
        else if (options.Contains("-c") && command is [var script, .. var arguments]) AddScript(script, place, arguments);
        else AddCommand([TextTracer.Unknown], place);

        if (s_builtIns.Contains(words[0])) return;
        _calls.Add(new ProgramCall(program, options, place));
        if (program is TextTracer.Unknown or "mainstay") return;
        var open = words[1..^command.Length].Where(word => word.Length == 1).SelectMany(ParametersIn).ToList();
        if (open.Find(parameter => parameter.Type.SpecialType == SpecialType.None) is { } list) Follow(words, list, place, followsOperands);
        else if (followsOperands && open is [var operand, ..]) Follow(words, operand, place, followsOperands: false);
    }

    private IEnumerable<IParameterSymbol> ParametersIn(string word) => word.Select(_tracer.ParameterOf).OfType<IParameterSymbol>();

    private void Follow(string[] words, IParameterSymbol parameter, string place, bool followsOperands)
    {
        var text = string.Join(TextTracer.Separator, words);
        if (!_followed.Add(text)) return;
        var method = (IMethodSymbol)parameter.ContainingSymbol;
        var callers = _code.CallsOf(method).ToList();
        if (callers.Count == 0 && ParametersIn(words[0]).Any()) AddCommand([TextTracer.Unknown], place);
        foreach (var caller in callers)
        {
            foreach (var command in _tracer.Substitute(text, method, caller))
            {
                AddCommand(WordsOf(command), ProductCode.Place(caller), followsOperands);
            }
        }
    }
}
