using System.Reflection;
using System.Text.Json;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The packed form of a command must say exactly what its JSON says.</summary>
public sealed class PackedCommandTests
{
    private int _counter;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Every_property_of_an_action_arrives(bool isFilled)
    {
        var action = isFilled ? Fill(new InFlightAction()) : new InFlightAction();
        var sent = new DispatchCommand([action, action with { TransitionKey = "7:1:0:größer" }]) { Time = 5, Lineage = "line" };

        Assert.Equal(Json(sent), Json(Transmit(sent)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Every_property_of_a_result_arrives(bool isFilled)
    {
        var result = isFilled ? Fill(new ResultCommand()) : new ResultCommand();
        var extreme = result with { NodeId = uint.MaxValue, Time = long.MinValue, ShutdownLock = long.MaxValue, HasOldParameters = false };

        var received = Assert.IsType<ResultsCommand>(Transmit(new ResultsCommand([result, extreme])));

        Assert.Equal([Json(result), Json(extreme)], received.Results.Select(Json));
    }

    [Fact]
    public void A_command_of_several_fragments_arrives_whole()
    {
        var sent = new DispatchCommand([new InFlightAction { Attributes = { ["text"] = new string('x', 2_000_000) } }]);

        Assert.Equal(Json(sent), Json(Transmit(sent)));
    }

    [Fact]
    public void A_damaged_command_is_refused_without_an_exception()
    {
        var random = new Random(7);
        var codec = new CommandCodec();
        Command[] commands = [new DispatchCommand([Fill(new InFlightAction())]), new ResultsCommand([Fill(new ResultCommand())])];
        foreach (var valid in commands.Select(command => codec.Encode(command, mayPack: true).Single().ToArray()))
        {
            for (var length = 0; length < valid.Length; length++) Assert.False(codec.TryDecode(1, valid.AsSpan(0, length), out _));
            Assert.False(codec.TryDecode(1, [.. valid, 0], out _));
            for (var round = 0; round < 10_000; round++)
            {
                var bytes = (byte[])valid.Clone();
                bytes[random.Next(CommandCodec.HeaderSize, bytes.Length)] = (byte)random.Next(256);
                var isUnderstood = codec.TryDecode(1, bytes, out var command);
                Assert.Equal(isUnderstood, command is not null);
            }
        }
    }

    private static string Json(Command command) => JsonSerializer.Serialize(command, CommandJson.Default.Command);

    private static Command Transmit(Command sent)
    {
        var receiver = new CommandCodec();
        Command? received = null;
        foreach (var fragment in new CommandCodec().Encode(sent, mayPack: true))
        {
            Assert.True(CommandCodec.IsPacked(fragment.Span));
            Assert.True(receiver.TryDecode(1, fragment.Span, out received));
        }

        return Assert.IsAssignableFrom<Command>(received);
    }

    /// <summary>Gives each property a value of its own, so that a new property fails these tests until it is packed too.</summary>
    private T Fill<T>(T target)
        where T : class
    {
        var properties = typeof(T).GetProperties(BindingFlags.Instance | BindingFlags.Public);
        foreach (var property in properties.Where(property => property.CanWrite && property.Name != nameof(Command.User)))
        {
            property.SetValue(target, NextValue(Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType));
        }

        return target;
    }

    private object NextValue(Type type)
    {
        _counter++;
        if (type == typeof(string)) return $"text:{_counter}";
        if (type == typeof(bool)) return true;
        if (type == typeof(uint)) return (uint)_counter;
        if (type == typeof(int)) return -1000 * _counter;
        if (type == typeof(long)) return (long)_counter << 40;
        if (type == typeof(OperationRecord)) return Fill(new OperationRecord());
        Assert.Equal(typeof(SmallMap<string>), type);
        return new SmallMap<string> { ["empty"] = "", ["name"] = "name" };
    }
}
