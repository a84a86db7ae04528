using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Api;

/// <summary>What is read from a real configuration is written back without a change.</summary>
public sealed class RoundTripTests : IDisposable
{
    private const int Stride = 24;
    private const int FileSizeMax = 30_000;
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Fact]
    [Suite(Suite.Recorded)]
    public void Objects_and_exports_of_the_scheduler_cases_change_nothing()
    {
        var files = Directory.EnumerateFiles(Repository.SharedPath("cases", "scheduler"), "*.xml", SearchOption.AllDirectories)
            .Where(file => new FileInfo(file).Length < FileSizeMax)
            .Order(StringComparer.Ordinal).Where((_, index) => index % Stride == 0).ToList();
        Assert.NotEmpty(files);
        var differences = new List<string>();
        foreach (var file in files)
        {
            File.WriteAllBytes(_api.CibPath, File.ReadAllBytes(file));
            differences.AddRange(ChangedObjects().Select(change => $"{Path.GetFileName(file)}: {change}"));
            var export = _api.Do("export");
            if (export is "" or ['#', ..]) continue;
            if (_api.Run(["apply", "--prune", "--dry-run", _api.Write(Encoding.UTF8.GetBytes(export))]) == 0) continue;
            differences.Add($"{Path.GetFileName(file)}: export: {_api.Error}{_api.Output}");
        }

        Assert.True(differences.Count == 0, $"{files.Count} files\n" + string.Join('\n', differences));
    }

    private IEnumerable<string> ChangedObjects() =>
        from operation in ApiOperation.All
        where operation.Kind is not null && !operation.Path.Contains('{')
        let collection = operation.Path["/configuration/".Length..]
        from definition in _api.Read(collection).AsArray()
        let change = ChangeOf($"{collection}/{definition!["id"]}", definition)
        where change is not null
        select change;

    private string? ChangeOf(string path, JsonNode definition)
    {
        try
        {
            var result = _api.Put(path + "?dryRun", definition.ToJsonString());
            return result.Outcome == WriteOutcome.Unchanged ? null : $"{path}: {result.Difference}";
        }
        catch (ApiException refusal)
        {
            return $"{path}: {refusal.Message}";
        }
    }
}
