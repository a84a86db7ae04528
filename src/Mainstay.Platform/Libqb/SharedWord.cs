using System.Numerics;
using System.Runtime.InteropServices;

namespace Mainstay.Platform.Libqb;

/// <summary>
/// A word in a mapped file that a client uses concurrently. <c>pread</c> and <c>pwrite</c> can tear such a word, and a
/// direct access would kill this process with SIGBUS if the file was truncated. The kernel's futex operations are
/// atomic, and return an error in that case.
/// </summary>
/// <param name="Address">Where the word is mapped.</param>
public readonly partial record struct SharedWord(nint Address)
{
    private const int CompareAndRequeue = 4;
    private const int WakeOperation = 5;
    private const int Set = 0;
    private const int Add = 1;
    private const int AddPowerOfTwo = Add | 8;

    /// <summary>The largest number that one operation takes.</summary>
    private const int OperandMax = 2047;

    private static readonly long s_futexCall = RuntimeInformation.ProcessArchitecture == Architecture.Arm64 ? 98 : 202;

    /// <summary>Whether the word has this value now.</summary>
    public bool Holds(uint value) => Call(s_futexCall, Address, CompareAndRequeue, 0, 0, Address, value) >= 0;

    /// <summary>Sets the word to zero.</summary>
    public bool TryClear() => TryChange(Set, 0);

    /// <summary>Adds in steps, and wakes the threads that wait on the word. The client can see each step.</summary>
    public bool TryAdd(int amount)
    {
        while (amount > OperandMax)
        {
            var exponent = BitOperations.Log2((uint)amount);
            if (!TryChange(AddPowerOfTwo, exponent)) return false;
            amount -= 1 << exponent;
        }

        while (amount != 0)
        {
            var step = Math.Max(amount, -OperandMax);
            if (!TryChange(Add, step)) return false;
            amount -= step;
        }

        return true;
    }

    [LibraryImport("libc", EntryPoint = "syscall")]
    private static partial long Call(
        long number, nint first, long second, long third, long fourth, nint fifth, long sixth);

    private bool TryChange(int operation, int operand)
    {
        var encoded = ((uint)operation << 28) | (((uint)operand & 0xfff) << 12);
        return Call(s_futexCall, Address, WakeOperation, int.MaxValue, 0, Address, encoded) >= 0;
    }
}
