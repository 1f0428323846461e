using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Harness.Clusters.Clocks;

/// <summary>
/// Machine code that replaces the vDSO's <c>clock_gettime</c>: it makes the system call and adds an offset to the wall
/// clock. Monotonic clocks are unaffected.
/// </summary>
/// <param name="function">The vDSO symbol to replace.</param>
/// <param name="code">The code, padded to a multiple of 8 bytes. It reads the offset stored directly after it.</param>
internal abstract class ClockStub(string function, byte[] code)
{
    private const int OffsetSize = 16;

    /// <summary>The stub for the current platform; null if unsupported.</summary>
    public static ClockStub? Current => !OperatingSystem.IsLinux() ? null : RuntimeInformation.ProcessArchitecture switch
    {
        Architecture.X64 => new X64ClockStub(),
        Architecture.Arm64 => new Arm64ClockStub(),
        _ => null,
    };

    public string Function => function;

    /// <summary>The size of the code plus the stored offset, in bytes.</summary>
    public int Size => code.Length + OffsetSize;

    /// <summary>Returns the stub's bytes with a zero clock offset.</summary>
    public byte[] Create() => [.. code, .. new byte[OffsetSize]];

    /// <summary>
    /// Encodes a clock offset as seconds and non-negative nanoseconds, and returns it with its position in the stub.
    /// </summary>
    public (int Place, byte[] Bytes) Offset(TimeSpan offset)
    {
        var seconds = (long)Math.Floor(offset.TotalSeconds);
        var bytes = new byte[OffsetSize];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, seconds);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(8), (offset - TimeSpan.FromSeconds(seconds)).Ticks * TimeSpan.NanosecondsPerTick);
        return (code.Length, bytes);
    }

    /// <summary>Decodes a clock offset encoded by <see cref="Offset"/>.</summary>
    public static TimeSpan ParseOffset(ReadOnlySpan<byte> bytes) =>
        TimeSpan.FromSeconds(BinaryPrimitives.ReadInt64LittleEndian(bytes))
        + TimeSpan.FromTicks(BinaryPrimitives.ReadInt64LittleEndian(bytes[8..]) / TimeSpan.NanosecondsPerTick);

    /// <summary>Encodes the jump to the stub that overwrites the start of the original function.</summary>
    /// <param name="distance">The distance from the function to the stub, in bytes.</param>
    public abstract byte[] Jump(int distance);
}
