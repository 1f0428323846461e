using System.Buffers.Binary;

namespace Elastickv.Jepsen.Harness.Clusters.Clocks;

internal sealed class Arm64ClockStub() : ClockStub("__kernel_clock_gettime",
[
    0xE9, 0x03, 0x00, 0xAA, // mov  x9, x0            the clock
    0x28, 0x0E, 0x80, 0xD2, // mov  x8, #113          clock_gettime
    0x01, 0x00, 0x00, 0xD4, // svc  #0
    0x00, 0x02, 0x00, 0x35, // cbnz w0, end
    0x69, 0x00, 0x00, 0x34, // cbz  w9, add           CLOCK_REALTIME
    0x3F, 0x15, 0x00, 0x71, // cmp  w9, #5            CLOCK_REALTIME_COARSE
    0xA1, 0x01, 0x00, 0x54, // b.ne end
    0xA2, 0x01, 0x00, 0x58, // add: ldr x2, seconds
    0xC3, 0x01, 0x00, 0x58, // ldr  x3, nanoseconds
    0x24, 0x14, 0x40, 0xA9, // ldp  x4, x5, [x1]
    0x84, 0x00, 0x02, 0x8B, // add  x4, x4, x2
    0xA5, 0x00, 0x03, 0x8B, // add  x5, x5, x3
    0x06, 0x40, 0x99, 0x52, // mov  w6, #0xCA00       1000000000
    0x46, 0x73, 0xA7, 0x72, // movk w6, #0x3B9A, lsl #16
    0xBF, 0x00, 0x06, 0xEB, // cmp  x5, x6
    0x6B, 0x00, 0x00, 0x54, // b.lt store
    0xA5, 0x00, 0x06, 0xCB, // sub  x5, x5, x6
    0x84, 0x04, 0x00, 0x91, // add  x4, x4, #1
    0x24, 0x14, 0x00, 0xA9, // store: stp x4, x5, [x1]
    0xC0, 0x03, 0x5F, 0xD6, // end: ret
])
{
    private const int Word = 4;

    /// <summary>
    /// The <c>BTI c</c> instruction, which is a no-op on processors without branch target identification.
    /// </summary>
    private const uint LandingPad = 0xD503245F;

    private const uint Branch = 0x14000000;
    private const uint BranchRange = 0x03FFFFFF;

    public override byte[] Jump(int distance)
    {
        var jump = new byte[Word * 2];
        BinaryPrimitives.WriteUInt32LittleEndian(jump, LandingPad);
        BinaryPrimitives.WriteUInt32LittleEndian(jump.AsSpan(Word), Branch | ((uint)((distance - Word) / Word) & BranchRange));
        return jump;
    }
}
