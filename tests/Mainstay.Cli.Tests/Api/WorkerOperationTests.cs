using Mainstay.Api;
using Mainstay.Cli.Api;

namespace Mainstay.Cli.Tests.Api;

public sealed class WorkerOperationTests
{
    [Fact]
    public void The_worker_has_a_handler_with_the_declared_answer_for_each_of_its_operations()
    {
        var declared = ApiOperation.All.Where(operation => operation.Execution != ApiExecution.Agent)
            .Select(operation => (operation.Name, operation.Answer))
            .Append((Name: WorkOrder.IsUnderAcls, Answer: typeof(bool)));
        Assert.Equal(declared.OrderBy(entry => entry.Name), ApiWorker.Operations.OrderBy(entry => entry.Name));
    }
}
