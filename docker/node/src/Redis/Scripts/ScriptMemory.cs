using System.Runtime.InteropServices;
using KeraLua;

namespace Elastickv.Node.Redis.Scripts;

/// <summary>
/// A Lua allocator with a memory limit. The limit is suspended in managed code, where a Lua error would longjmp over
/// managed frames; request and reply limits apply there.
/// </summary>
internal sealed class ScriptMemory(long mostBytes)
{
    private long _bytes;

    /// <summary>Whether the memory limit is enforced; true only while Lua code runs.</summary>
    public bool IsLimited { get; set; }

    public LuaAlloc Allocate => Resize;

    private nint Resize(nint state, nint block, nuint oldSize, nuint newSize)
    {
        // For a new block, oldSize is a type tag.
        long growth = (long)newSize - (block == 0 ? 0 : (long)oldSize);
        if (growth > 0 && IsLimited && _bytes + growth > mostBytes)
            return 0;
        _bytes += growth;
        if (newSize != 0)
            return Marshal.ReAllocHGlobal(block, (nint)newSize);
        Marshal.FreeHGlobal(block);
        return 0;
    }
}
