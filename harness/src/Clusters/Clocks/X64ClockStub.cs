using System.Buffers.Binary;

namespace Elastickv.Jepsen.Harness.Clusters.Clocks;

internal sealed class X64ClockStub() : ClockStub("__vdso_clock_gettime",
[
    0xB8, 0xE4, 0x00, 0x00, 0x00, //             mov  eax, 228          clock_gettime
    0x0F, 0x05, //                               syscall
    0x85, 0xC0, //                               test eax, eax
    0x75, 0x37, //                               jne  end
    0x85, 0xFF, //                               test edi, edi          CLOCK_REALTIME
    0x74, 0x05, //                               je   add
    0x83, 0xFF, 0x05, //                         cmp  edi, 5            CLOCK_REALTIME_COARSE
    0x75, 0x2E, //                               jne  end
    0x48, 0x8B, 0x15, 0x2D, 0x00, 0x00, 0x00, // add: mov rdx, [seconds]
    0x48, 0x01, 0x16, //                         add  [rsi], rdx
    0x48, 0x8B, 0x15, 0x2B, 0x00, 0x00, 0x00, // mov  rdx, [nanoseconds]
    0x48, 0x03, 0x56, 0x08, //                   add  rdx, [rsi+8]
    0x48, 0x81, 0xFA, 0x00, 0xCA, 0x9A, 0x3B, // cmp  rdx, 1000000000
    0x7C, 0x0A, //                               jl   store
    0x48, 0x81, 0xEA, 0x00, 0xCA, 0x9A, 0x3B, // sub  rdx, 1000000000
    0x48, 0xFF, 0x06, //                         inc  qword [rsi]
    0x48, 0x89, 0x56, 0x08, //                   store: mov [rsi+8], rdx
    0x31, 0xC0, //                               xor  eax, eax
    0xC3, //                                     end: ret
    0xCC, 0xCC, 0xCC, 0xCC, 0xCC, //            up to the next whole word
])
{
    private const int JumpSize = 5;

    public override byte[] Jump(int distance)
    {
        var jump = new byte[JumpSize];
        jump[0] = 0xE9;
        BinaryPrimitives.WriteInt32LittleEndian(jump.AsSpan(1), distance - JumpSize);
        return jump;
    }
}
