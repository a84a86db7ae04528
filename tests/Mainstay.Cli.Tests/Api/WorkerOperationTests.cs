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
