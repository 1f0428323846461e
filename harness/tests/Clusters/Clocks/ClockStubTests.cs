using System.Buffers.Binary;
using Elastickv.Jepsen.Harness.Clusters.Clocks;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Clocks;

/// <summary>What can be said of a stub on a machine that cannot run it; <see cref="ProcessClockTests"/> run the one that it can.</summary>
internal sealed class ClockStubTests
{
    private const int Distance = 0x640;

    [Test]
    public void The_x86_stub_encodes_the_correct_offset_address_and_jump()
    {
        var stub = new X64ClockStub();
        var code = stub.Create();
        var place = stub.Offset(TimeSpan.Zero).Place;

        // mov rdx, [rip+distance]: counted from the next instruction.
        Assert.That(27 + BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(23)), Is.EqualTo(place));
        Assert.That(37 + BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(33)), Is.EqualTo(place + 8));
        Assert.That(5 + BinaryPrimitives.ReadInt32LittleEndian(stub.Jump(Distance).AsSpan(1)), Is.EqualTo(Distance));
    }

    [TestCase(Distance)]
    [TestCase(-Distance)]
    public void The_Arm_stub_encodes_the_correct_offset_address_and_jump(int distance)
    {
        var stub = new Arm64ClockStub();
        var code = stub.Create();
        var place = stub.Offset(TimeSpan.Zero).Place;

        // ldr x, distance: 19 bits of words from bit 5 on, counted from the instruction itself.
        Assert.That(28 + Signed(Word(code, 28) >> 5, 19), Is.EqualTo(place));
        Assert.That(32 + Signed(Word(code, 32) >> 5, 19), Is.EqualTo(place + 8));
        Assert.That(4 + Signed(Word(stub.Jump(distance), 4), 26), Is.EqualTo(distance));
    }

    [TestCase(-0.25, -1, 750_000_000)]
    [TestCase(3600, 3600, 0)]
    public void The_offset_is_whole_seconds_and_nanoseconds_that_are_never_negative(double seconds, long whole, long rest)
    {
        var bytes = new X64ClockStub().Offset(TimeSpan.FromSeconds(seconds)).Bytes;

        Assert.That((BinaryPrimitives.ReadInt64LittleEndian(bytes), BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(8))), Is.EqualTo((whole, rest)));
    }

    private static uint Word(byte[] code, int place) => BinaryPrimitives.ReadUInt32LittleEndian(code.AsSpan(place));

    private static int Signed(uint words, int bits) => (int)(words << (32 - bits)) >> (32 - bits) << 2;
}
