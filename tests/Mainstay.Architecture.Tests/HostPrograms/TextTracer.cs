using Mainstay.Operations;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mainstay.Architecture.Tests.HostPrograms;

/// <summary>
/// Works out the texts that a C# expression can have. A list is one text with separators. A parameter of a method is one
/// character of Unicode's private area, until <see cref="Substitute"/> puts a caller's argument in its place.
/// </summary>
internal sealed class TextTracer(CodeIndex code)
{
    public const string Unknown = "…";
    public const string Separator = "␟";

    private const char FirstParameter = '\uE000';

    private readonly List<IParameterSymbol> _parameters = [];
    private readonly Dictionary<ISymbol, string[]> _texts = new(SymbolEqualityComparer.Default);

    public IParameterSymbol? ParameterOf(char mark) => _parameters.ElementAtOrDefault(mark - FirstParameter);

    public string[] Trace(SyntaxNode? node) => node switch
    {
        LiteralExpressionSyntax literal => literal.Token.Value is null ? [] : [literal.Token.ValueText],
        InterpolatedStringTextSyntax text => [TextOf(text)],
        InterpolatedStringExpressionSyntax text => Join("", text.Contents.Select(Trace)),
        BinaryExpressionSyntax sum when sum.IsKind(SyntaxKind.AddExpression) => Join("", [Trace(sum.Left), Trace(sum.Right)]),
        BinaryExpressionSyntax choice when choice.IsKind(SyntaxKind.CoalesceExpression) => AnyOf([choice.Left, choice.Right]),
        ConditionalExpressionSyntax choice => AnyOf([choice.WhenTrue, choice.WhenFalse]),
        SwitchExpressionSyntax choice => AnyOf(choice.Arms.Select(arm => arm.Expression)),
        CollectionExpressionSyntax list => ListOf(list.Elements),
        InitializerExpressionSyntax list => ListOf(list.Expressions),
        BaseObjectCreationExpressionSyntax { ArgumentList: null or { Arguments: [] } } list => ListOf(list.Initializer?.Expressions ?? []),
        InvocationExpressionSyntax call => TraceCall(call),
        IdentifierNameSyntax or MemberAccessExpressionSyntax => TraceSymbol(code.SymbolOf(node)),
        ThrowExpressionSyntax => [],

        // Callers split a command into its first word and the rest. The first part stands for the whole command here.
        ElementAccessExpressionSyntax part when $"{part.ArgumentList}" == "[0]" => Trace(part.Expression),
        ElementAccessExpressionSyntax part when $"{part.ArgumentList}" == "[1..]" => [""],

        BlockSyntax body => AnyOf(body.DescendantNodes(inner => inner is not (ExpressionSyntax or LocalFunctionStatementSyntax))
            .OfType<ReturnStatementSyntax>()),
        LambdaExpressionSyntax lambda => Trace(lambda.Body),
        InterpolationSyntax or ParenthesizedExpressionSyntax or CastExpressionSyntax or PostfixUnaryExpressionSyntax
            or CollectionElementSyntax or ImplicitArrayCreationExpressionSyntax or ArgumentSyntax or ReturnStatementSyntax
            or ArrowExpressionClauseSyntax or EqualsValueClauseSyntax or AssignmentExpressionSyntax
            => Trace(node.ChildNodes().OfType<ExpressionSyntax>().LastOrDefault()),
        _ => [Unknown],
    };

    public string[] ListOf(IEnumerable<SyntaxNode> elements) => Join(Separator, elements.Select(Trace));

    /// <summary>Replaces the parameters of a method by the arguments of one call.</summary>
    public string[] Substitute(string text, IMethodSymbol method, InvocationExpressionSyntax call) => Join("", text.Select(character =>
        ParameterOf(character) is { } parameter && SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, method)
            ? ArgumentFor(parameter, call.ArgumentList.Arguments)
            : [$"{character}"]));

    // Each alternative of each part appears at least once. All their combinations would be too many.
    private static string[] Join(string separator, IEnumerable<string[]> parts)
    {
        var known = parts.Where(part => part.Length > 0).ToList();
        var count = known.Select(part => part.Length).DefaultIfEmpty(1).Max();
        return [.. Enumerable.Range(0, count).Select(index => string.Join(separator, known.Select(part => part[index % part.Length])))];
    }

    // Outside raw strings, a brace is written twice.
    private static string TextOf(InterpolatedStringTextSyntax part)
    {
        var text = part.TextToken.ValueText;
        var isRaw = part.Parent!.GetLastToken().IsKind(SyntaxKind.InterpolatedRawStringEndToken);
        return isRaw ? text : text.Replace("{{", "{", StringComparison.Ordinal).Replace("}}", "}", StringComparison.Ordinal);
    }

    private static string[] Replace(string[] texts, string old, string replacement) =>
        Array.ConvertAll(texts, text => text.Replace(old, replacement, StringComparison.Ordinal));

    private static string[] Elements(string[] lists) => [.. lists.SelectMany(list => list.Split(Separator))];

    private string[] AnyOf(IEnumerable<SyntaxNode?> nodes) => [.. nodes.SelectMany(Trace).Distinct(StringComparer.Ordinal)];

    private string[] ArgumentFor(IParameterSymbol parameter, IReadOnlyList<ArgumentSyntax> arguments)
    {
        if (arguments.FirstOrDefault(argument => argument.NameColon?.Name.ToString() == parameter.Name) is { } named) return Trace(named);
        var given = arguments.Skip(parameter.Ordinal).TakeWhile(argument => argument.NameColon is null);
        return ListOf(parameter.IsParams ? given : given.Take(1));
    }

    private string[] TraceCall(InvocationExpressionSyntax call)
    {
        if (code.SymbolOf(call) is not IMethodSymbol method) return [Unknown];
        var arguments = call.ArgumentList.Arguments;
        var receiver = (call.Expression as MemberAccessExpressionSyntax)?.Expression ?? call.Expression;
        return (method.ContainingType.Name, method.Name) switch
        {
            ("HostProgram", "Find") or ("ProbeTools", "FindProgram") or ("LocalDatabase", "Tool") => Trace(arguments[0]),
            ("ShellScript", "Quote" or "Words") => Array.ConvertAll(ListOf(arguments), list => ShellScript.Words(list.Split(Separator))),
            ("String", "Join") => Replace(ListOf(arguments.Skip(1)), Separator, Trace(arguments[0])[0]),
            ("String", "Split") when $"{arguments}" == "' '" => Replace(Trace(receiver), " ", Separator),
            ("Path", "Combine" or "Join") => Join("/", [[Unknown], Trace(arguments[^1])]),
            ("Array", "Find") => Elements(Trace(arguments[0])),
            ("Enumerable", "Skip") when $"{arguments}" == "1" => [""],
            ("Enumerable", "Select" or "SelectMany") => Trace(arguments[^1]),
            ("Enumerable", "Where" or "Distinct" or "ToList" or "ToArray") => Trace(receiver),
            ("Enumerable", "Append" or "Concat") => ListOf([receiver, arguments[0]]),
            ("Enumerable", "Prepend") => ListOf([arguments[0], receiver]),
            _ => [.. TraceSymbol(method).SelectMany(text => Substitute(text, method, call))],
        };
    }

    private string[] TraceSymbol(ISymbol? symbol)
    {
        if (symbol is not { DeclaringSyntaxReferences: [var declaration, ..] }) return [Unknown];

        // A symbol that depends on itself meets this preliminary value.
        if (!_texts.TryAdd(symbol, [Unknown])) return _texts[symbol];
        var texts = TraceDeclaration(symbol, declaration.GetSyntax());
        if (texts.Length > 0) _texts[symbol] = texts;
        return _texts[symbol];
    }

    private string[] TraceDeclaration(ISymbol symbol, SyntaxNode declaration) => declaration switch
    {
        MethodDeclarationSyntax method => Trace(method.Body ?? (SyntaxNode?)method.ExpressionBody),
        LocalFunctionStatementSyntax function => Trace(function.Body ?? (SyntaxNode?)function.ExpressionBody),
        PropertyDeclarationSyntax { ExpressionBody: { } body } => Trace(body),
        PropertyDeclarationSyntax property => TraceVariable(symbol, property.Initializer),
        VariableDeclaratorSyntax variable => TraceVariable(symbol, variable.Initializer),
        ForEachStatementSyntax loop => Elements(Trace(loop.Expression)),
        ParameterSyntax { Parent.Parent: MethodDeclarationSyntax or LocalFunctionStatementSyntax } => [MarkOf((IParameterSymbol)symbol)],

        // The parameter of a lambda is an element of the list before the dot.
        ParameterSyntax { Parent.Parent.Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax list } } =>
            Elements(Trace(list.Expression)),
        SingleVariableDesignationSyntax { Parent: RecursivePatternSyntax pattern } =>
            Trace(pattern.Ancestors().SkipWhile(node => node is UnaryPatternSyntax).Take(1).OfType<IsPatternExpressionSyntax>()
                .FirstOrDefault()?.Expression),
        SingleVariableDesignationSyntax { Parent.Parent: ArgumentSyntax { Parent: ArgumentListSyntax list } output }
            when code.SymbolOf(list.Parent!) is IMethodSymbol method =>
            AnyOf(code.AssignedTo(method.Parameters[list.Arguments.IndexOf(output)])),
        _ => [Unknown],
    };

    private string[] TraceVariable(ISymbol variable, SyntaxNode? initializer) =>
        Join(Separator, [AnyOf([initializer, .. code.AssignedTo(variable)]), .. code.AddedTo(variable).Select(Trace)]);

    private string MarkOf(IParameterSymbol parameter)
    {
        _parameters.Add(parameter);
        return $"{(char)(FirstParameter + _parameters.Count - 1)}";
    }
}
