using Mainstay.Api;
using Mainstay.Operations.Api;
using Mainstay.Operations.Objects;

namespace Mainstay.Cli.Tests.Api;

public sealed class WorkerOperationTests
{
    [Fact]
    public void The_worker_has_a_handler_with_the_declared_answer_for_each_of_its_operations()
    {
        var declared = ApiOperation.All.Where(operation => operation is { Execution: not ApiExecution.Agent, Kind: null })
            .Select(operation => (operation.Name, operation.Answer))
            .Append((Name: WorkOrder.IsUnderAcls, Answer: typeof(bool)));
        Assert.Equal(declared.OrderBy(entry => entry.Name), OrderHandler.Operations.OrderBy(entry => entry.Name));
    }

    [Fact]
    public void A_worker_that_stays_reads_the_cluster_and_the_scopes_again()
    {
        using var api = new ApiConsole();
        var order = new WorkOrder("configuration", new Dictionary<string, string>(), "hacluster", ApiScopes.All) { KeepsWorker = true };
        var later = new Queue<WorkOrder>([order with { Scopes = [ApiScopes.Read] }, order with { Operation = WorkOrder.Metrics }]);

        var metrics = api.Serve<string>(order, () =>
        {
            api.Do("property", "set", "batch-limit=4711");
            return later.TryDequeue(out var next) ? ContractJson.Write(next) : null;
        });

        var lines = api.Output.TrimEnd().Split('\n');
        Assert.Equal(["result", "accepted", "result", "accepted", "result"], lines.Select(line => line.Split(' ')[0]));
        Assert.DoesNotContain("4711", lines[0], StringComparison.Ordinal);
        Assert.Contains("4711", lines[2], StringComparison.Ordinal);
        Assert.DoesNotContain(ApiConsole.Password, lines[2], StringComparison.Ordinal);
        Assert.Contains("ha_cluster_pacemaker_resources{", metrics, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_collection_has_a_mapping_of_the_type_that_its_operations_declare()
    {
        foreach (var kind in Enum.GetValues<DefinitionKind>())
        {
            var type = ObjectRequest.For(kind, "n1").DefinitionType;
            Assert.Equal(
                [typeof(IReadOnlyList<>).MakeGenericType(type), type, type, typeof(WriteResult)],
                ApiOperation.All.Where(operation => operation.Kind == kind).Select(operation => operation.Body ?? operation.Answer));
        }
    }
}
