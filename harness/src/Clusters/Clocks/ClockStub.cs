using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Harness.Clusters.Clocks;

/// <summary>
/// What takes the place of <c>clock_gettime</c> in a process: makes the system call and adds an offset to the wall clock. Clocks that only measure durations stay as they are, as on a
/// machine whose time was set.
/// </summary>
/// <param name="function">What the vDSO of this architecture calls it.</param>
/// <param name="code">Whole words of 8 bytes. Behind them is room for the offset, which they read.</param>
internal abstract class ClockStub(string function, byte[] code)
{
    private const int OffsetSize = 16;

    /// <summary>The one for this machine; null if there is none.</summary>
    public static ClockStub? Here => !OperatingSystem.IsLinux() ? null : RuntimeInformation.ProcessArchitecture switch
    {
        Architecture.X64 => new X64ClockStub(),
        Architecture.Arm64 => new Arm64ClockStub(),
        _ => null,
    };

    public string Function => function;

    /// <summary>How much room it needs.</summary>
    public int Size => code.Length + OffsetSize;

    /// <summary>The stub with an offset of nothing.</summary>
    public byte[] Create() => [.. code, .. new byte[OffsetSize]];

    /// <summary>What is written where to set the clock: whole seconds, and nanoseconds that are never negative.</summary>
    public (int Place, byte[] Bytes) Offset(TimeSpan offset)
    {
        var seconds = (long)Math.Floor(offset.TotalSeconds);
        var bytes = new byte[OffsetSize];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, seconds);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(8), (offset - TimeSpan.FromSeconds(seconds)).Ticks * TimeSpan.NanosecondsPerTick);
        return (code.Length, bytes);
    }

    /// <summary>The inverse of <see cref="Offset"/>.</summary>
    public static TimeSpan ParseOffset(ReadOnlySpan<byte> bytes) =>
        TimeSpan.FromSeconds(BinaryPrimitives.ReadInt64LittleEndian(bytes))
        + TimeSpan.FromTicks(BinaryPrimitives.ReadInt64LittleEndian(bytes[8..]) / TimeSpan.NanosecondsPerTick);

    /// <summary>A jump to the stub, as it stands where the function began.</summary>
    /// <param name="distance">From there to the stub, in bytes.</param>
    public abstract byte[] Jump(int distance);
}
