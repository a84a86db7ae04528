using System.Reflection;
using System.Reflection.Emit;

namespace Mainstay.Architecture.Tests;

/// <summary>Finds the types that a compiled type uses in its declarations and in the bodies of its methods.</summary>
internal static class CompiledReferences
{
    public const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Dictionary<short, OpCode> s_opCodes = typeof(OpCodes).GetFields()
        .Select(member => (OpCode)member.GetValue(null)!)
        .ToDictionary(code => code.Value);

    /// <summary>Includes the nested types, because the compiler moves lambdas and iterators into those.</summary>
    public static IEnumerable<Type> Of(Type type)
    {
        var members = type.GetMembers(Declared);
        var methods = members.OfType<MethodBase>().ToList();
        var typeParameters = type.GetGenericArguments().Concat(methods.SelectMany(TypeArguments));
        Type[] used =
        [
            type.BaseType ?? typeof(object),
            .. type.GetInterfaces(),
            .. typeParameters.SelectMany(parameter => parameter.GetGenericParameterConstraints()),
            .. members.Append(type).SelectMany(member => member.CustomAttributes).SelectMany(InAttribute),
            .. members.SelectMany(InSignature),
            .. methods.SelectMany(InBody),
            .. members.OfType<Type>().SelectMany(Of),
        ];
        return used.Distinct().SelectMany(Parts).Distinct();
    }

    private static IEnumerable<Type> Parts(Type type) =>
        type.GetElementType() is { } element ? Parts(element) : type.GenericTypeArguments.SelectMany(Parts).Append(type);

    private static Type[] TypeArguments(MethodBase method) => method.IsGenericMethod ? method.GetGenericArguments() : [];

    private static IEnumerable<Type> InAttribute(CustomAttributeData attribute) =>
        attribute.ConstructorArguments.Select(argument => argument.Value).OfType<Type>().Append(attribute.AttributeType);

    private static Type[] InSignature(MemberInfo member) => member switch
    {
        Type type => [type],
        FieldInfo field => [field.DeclaringType!, field.FieldType],
        MethodBase method =>
        [
            method.DeclaringType!,
            (method as MethodInfo)?.ReturnType ?? typeof(void),
            .. method.GetParameters().Select(parameter => parameter.ParameterType),
            .. TypeArguments(method),
        ],
        _ => [],
    };

    private static Type[] InBody(MethodBase method)
    {
        if (method.GetMethodBody() is not { } body) return [];
        var catches = body.ExceptionHandlingClauses.Where(clause => clause.Flags == ExceptionHandlingClauseOptions.Clause);
        var members = Tokens(body.GetILAsByteArray()!).Distinct().Select(token =>
            method.Module.ResolveMember(token, method.DeclaringType!.GetGenericArguments(), TypeArguments(method))!);
        return
        [
            .. body.LocalVariables.Select(variable => variable.LocalType),
            .. catches.Select(clause => clause.CatchType!),
            .. members.SelectMany(InSignature),
        ];
    }

    private static IEnumerable<int> Tokens(byte[] code)
    {
        var offset = 0;
        while (offset < code.Length)
        {
            var value = code[offset] == OpCodes.Prefix1.Value ? (code[offset] << 8) | code[offset + 1] : code[offset];
            var instruction = s_opCodes[unchecked((short)value)];
            var operand = instruction.OperandType;
            offset += instruction.Size;
            if (operand is OperandType.InlineField or OperandType.InlineMethod or OperandType.InlineTok or OperandType.InlineType)
            {
                yield return BitConverter.ToInt32(code, offset);
            }

            offset += operand switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(code, offset)),
                _ => 4,
            };
        }
    }
}
