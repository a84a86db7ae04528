using System.Linq.Expressions;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Xml.Linq;
using Mainstay.Testing;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.JSInterop;

namespace Mainstay.Web.Tests;

/// <summary>
/// Blazor and Radzen write their JSON by reflection, which makes generic types while the program runs. The native compiler must be told
/// of each such type. This test derives them from the values that travel, and <c>MAINSTAY_UPDATE=1</c> rewrites the list.
/// </summary>
public sealed class NativeRootsTests
{
    private const string Endpoints = "Microsoft.AspNetCore.Components.Endpoints";
    private const string Server = "Microsoft.AspNetCore.Components.Server";
    private const string Components = "Microsoft.AspNetCore.Components.";

    /// <summary>What a script in the browser returns, or what it gets from a method that it has called.</summary>
    private static Type[] Results =>
    [
        typeof(object), typeof(string), typeof(bool), typeof(int), typeof(double), typeof(int[]), typeof(string[]), typeof(double[]),
        typeof(Radzen.Blazor.Rendering.Rect), typeof(object).Assembly.GetType("System.Threading.Tasks.VoidTaskResult", throwOnError: true)!,
    ];

    private static Type[] Values =>
    [
        .. Results,
        typeof(long), typeof(object[]), typeof(JsonElement), typeof(Dictionary<string, byte[]>), typeof(Dictionary<string, List<string>>),
        typeof(ElementReference), typeof(NavigationOptions), typeof(AntiforgeryRequestToken), typeof(MouseEventArgs),
        typeof(Radzen.DialogOptions),
        Hidden(Endpoints, "ServerComponent"), Hidden(Endpoints, "ComponentMarker"), Hidden(Endpoints, "ComponentEndMarker"),
        Hidden(Server, "ServerComponent"), Hidden(Server, "RootComponentOperationBatch"),
        typeof(IEnumerable<>).MakeGenericType(Hidden(Server, "ComponentMarker")),
        typeof(Dictionary<,>).MakeGenericType(typeof(int), Hidden(Server, "ComponentMarker")),
        Hidden(Server, "WebRendererId"),
        typeof(JSComponentConfigurationStore).GetProperty("JSComponentParametersByIdentifier", BindingFlags.NonPublic | BindingFlags.Instance)!.PropertyType,
    ];

    /// <summary>Radzen closes a dialog by calls through <c>dynamic</c>. These are their targets, and what the binder itself looks up.</summary>
    private static Dictionary<Type, string?> DynamicTargets => new()
    {
        [typeof(Expression)] = null,
        [typeof(Task)] = null,
        [typeof(Radzen.DialogService)] = null,
        [typeof(Action<object>)] = nameof(Action.Invoke),
        [typeof(TaskCompletionSource<object>)] = nameof(TaskCompletionSource.SetResult),
    };

    [Fact]
    public void The_native_compiler_is_told_of_each_type_that_reflection_needs()
    {
        var path = Path.Combine(Repository.Root, "src", "Mainstay.Web", "NativeRoots.xml");
        var expected = Directives([.. NeededTypes(), .. DynamicTargets.Keys]) + "\n";
        if (Environment.GetEnvironmentVariable("MAINSTAY_UPDATE") == "1") File.WriteAllText(path, expected);

        Assert.True(File.ReadAllText(path) == expected, "Run this test with MAINSTAY_UPDATE=1, and then the browser tests on native binaries.");
    }

    private static Type Hidden(string assembly, string name) => Assembly.Load(assembly).GetType(Components + name, throwOnError: true)!;

    private static HashSet<Type> NeededTypes()
    {
        var needed = new HashSet<Type>();
        var seen = new HashSet<Type>();
        var pending = new Queue<Type>(Values);
        while (pending.TryDequeue(out var type))
        {
            if (!seen.Add(type)) continue;
            var info = JsonSerializerOptions.Web.GetTypeInfo(type);
            needed.UnionWith([info.GetType(), info.Converter.GetType(), .. info.Properties.Select(property => property.GetType())]);
            if (info.Kind != JsonTypeInfoKind.None || type.IsEnum) needed.Add(type);

            Type?[] parts = [info.KeyType, info.ElementType, Nullable.GetUnderlyingType(type), .. info.Properties.Select(property => property.PropertyType)];
            foreach (var part in parts.OfType<Type>()) pending.Enqueue(part);
        }

        foreach (var helper in new[] { "TcsResultSetter`1", "TaskResultGetter`1" })
        {
            var generic = typeof(IJSRuntime).Assembly.GetType("Microsoft.JSInterop.Infrastructure.TaskGenericsUtil+" + helper, throwOnError: true)!;
            needed.UnionWith(Results.Select(result => generic.MakeGenericType(result)));
        }

        // The serializer makes its converters of plain values without reflection.
        needed.RemoveWhere(type => type.Assembly == typeof(JsonSerializer).Assembly && !type.IsGenericType);
        needed.RemoveWhere(type => type.IsInterface || type.IsArray);
        return needed;
    }

    private static string Directives(HashSet<Type> types)
    {
        var assemblies = types.GroupBy(type => type.Assembly.GetName().Name!).OrderBy(group => group.Key, StringComparer.Ordinal).Select(group =>
        {
            var entries = group.OrderBy(NameOf, StringComparer.Ordinal).Select(Directive);
            return new XElement("Assembly", new XAttribute("Name", group.Key), entries);
        });
        var note = new XComment(" NativeRootsTests writes this file, and explains it. ");
        return new XElement("Directives", note, new XElement("Application", assemblies)).ToString();
    }

    // The serializer reads the members of a value. Of a generic type it only calls the first constructor, and all members would be megabytes.
    private static XElement Directive(Type type)
    {
        var name = new XAttribute("Name", NameOf(type));
        if (!type.IsGenericType) return new XElement("Type", name, new XAttribute("Dynamic", "Required All"));
        return new XElement("Type", name, new XElement("Method", new XAttribute("Name", DynamicTargets.GetValueOrDefault(type) ?? ".ctor")));
    }

    private static string NameOf(Type type)
    {
        if (type.IsArray) return NameOf(type.GetElementType()!) + "[]";
        if (!type.IsGenericType) return type.FullName!;
        var arguments = type.GenericTypeArguments.Select(argument => $"[{NameOf(argument)},{argument.Assembly.GetName().Name}]");
        return $"{type.GetGenericTypeDefinition().FullName}[{string.Join(',', arguments)}]";
    }
}
