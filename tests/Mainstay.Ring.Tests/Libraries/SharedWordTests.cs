using System.Runtime.InteropServices;
using Mainstay.Platform.Libqb;

namespace Mainstay.Ring.Tests.Libraries;

public sealed class SharedWordTests : IDisposable
{
    private readonly nint _memory = Marshal.AllocHGlobal(sizeof(int));

    public void Dispose() => Marshal.FreeHGlobal(_memory);

    [Theory]
    [InlineData(1)]
    [InlineData(2047)]
    [InlineData(2048)]
    [InlineData(263_167)]
    [InlineData(-1)]
    [InlineData(-5000)]
    public void The_kernel_adds_any_amount_and_confirms_only_the_true_value(int amount)
    {
        var word = new SharedWord(_memory);
        Marshal.WriteInt32(_memory, 10_000);

        Assert.True(word.TryAdd(amount));

        Assert.Equal(10_000 + amount, Marshal.ReadInt32(_memory));
        Assert.True(word.Holds((uint)(10_000 + amount)));
        Assert.False(word.Holds(10_000));
        Assert.True(word.TryClear());
        Assert.Equal(0, Marshal.ReadInt32(_memory));
    }
}
