using Mainstay.Manager.Core.Records;
using Mainstay.Manager.Records;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Manager.Tests;

public sealed class RecordDiskTests
{
    private const string FirstFormat = """
        {"format":1,"promised":16,"snapshot":{"term":15,"sequence":48,"holders":[1,3],"entries":[{"name":"a","version":47,"value":"b"}]}}
        """;

    [Fact]
    public void A_file_of_format_1_opens_whole() =>
        Assert.Equivalent(new RecordFile(1, 16, new RecordSnapshot(15, 48, [1, 3], [new("a", 47, "b")])), Load(FirstFormat), strict: true);

    [Theory]
    [InlineData("")]
    [InlineData("""{"format":1,"promised":16,"snap""")]
    [InlineData("""{"format":1}""")]
    [InlineData("""{"format":2}""")]
    public void A_damaged_or_later_file_does_not_pass_for_an_empty_one(string text) => Assert.Null(Load(text));

    private static RecordFile? Load(string text)
    {
        using var state = new TemporaryFolder();
        Directory.CreateDirectory(state["cib"]);
        File.WriteAllText(state["cib/records.json"], text);
        return new RecordDisk(state.Path, NullLogger.Instance).Load();
    }
}
