using Mainstay.Operations;

namespace Mainstay.Architecture.Tests;

/// <summary>docs/internals/architecture.md, "Operations".</summary>
public sealed class LayerTests
{
    private const string Project = "Mainstay.Operations";

    // The empty name stands for the project's own folder. A subfolder is in the layer of its parent.
    private static readonly string[][] s_layers =
    [
        ["", "Input", "Rules", "Definitions"],
        ["Local", "Records"],
        ["Hosts", "Logins", "Cluster", "Ring", "Quorum", "Sites", "Nodes", "Resources", "Fencing", "Keepers", "Databases", "Volumes"],
        ["Predictions"],
        ["Health", "Failover", "Diagnosis", "Explain", "Notifications", "ServiceFiles"],
        ["Sessions", "Views", "Objects", "Changes", "History"],
        ["Routines", "Backups", "Takeover", "Guided", "Protection", "Sync"],
        ["Api"],
    ];

    private static readonly Type[] s_types = [.. typeof(OperationContext).Assembly.GetTypes().Where(IsOwn)];
    private static readonly string[] s_files = [.. SourceTree.Sources("src/" + Project)];

    [Fact]
    public void No_type_uses_a_later_layer()
    {
        Assert.NotEmpty(s_types);
        ProductCode.AssertNone(
            from user in s_types
            where !user.IsNested
            from used in CompiledReferences.Of(user)
            where IsOwn(used) && LayerOf(used.Namespace!) > LayerOf(user.Namespace!)
            select $"{user} uses {used}, which is in a later layer: move the shared part down");
    }

    /// <summary>The compiler copies the value of a constant, so only the source shows who uses it.</summary>
    [Fact]
    public void No_file_uses_a_constant_of_a_later_layer()
    {
        var constants = (
            from type in s_types
            from member in type.GetFields(CompiledReferences.Declared)
            where member.IsLiteral && !member.IsPrivate && !type.IsNestedPrivate
            select (Name: $"{type.Name}.{member.Name}", Layer: LayerOf(type.Namespace!))).ToList();

        Assert.NotEmpty(constants);
        ProductCode.AssertNone(
            from file in s_files
            let layer = LayerOf(NamespaceOf(file))
            let text = string.Join('\n', SourceTree.Lines(file))
            from constant in constants
            where constant.Layer > layer
            let index = text.IndexOf(constant.Name, StringComparison.Ordinal)
            where index > 0 && !char.IsLetter(text[index - 1])
            select $"{file} uses {constant.Name}, which is in a later layer: move the constant down");
    }

    [Fact]
    public void Every_folder_has_a_layer() => ProductCode.AssertNone(
        from type in s_types
        where !type.IsNested && LayerOf(type.Namespace!) < 0
        select $"{type} is in no layer: add its folder to {nameof(LayerTests)} and to architecture.md");

    [Fact]
    public void Every_file_is_in_the_namespace_of_its_folder()
    {
        Assert.NotEmpty(s_files);
        ProductCode.AssertNone(
            from file in s_files
            where !SourceTree.Lines(file).Contains($"namespace {NamespaceOf(file)};", StringComparer.Ordinal)
            select $"{file} belongs in the namespace {NamespaceOf(file)}");
    }

    [Theory]
    [InlineData(typeof(Uri))]
    [InlineData(typeof(Version))]
    [InlineData(typeof(Guid))]
    public void References_are_found_in_signatures_lambdas_and_type_arguments(Type used) =>
        Assert.Contains(used, CompiledReferences.Of(typeof(Sample)));

    private static bool IsOwn(Type type) => $"{type.Namespace}.".StartsWith(Project + ".", StringComparison.Ordinal);

    private static string NamespaceOf(string file) => Path.GetDirectoryName(file)!["src/".Length..].Replace('/', '.');

    private static int LayerOf(string namespaceName)
    {
        var folder = namespaceName[Project.Length..].TrimStart('.').Split('.')[0];
        return Array.FindIndex(s_layers, layer => layer.Contains(folder, StringComparer.Ordinal));
    }

    private static class Sample
    {
        public static List<Uri[]>? InSignature() => null;

        public static Func<object> InLambda() => () => new Version();

        public static int InTypeArgument() => Array.Empty<Guid>().Length;
    }
}
