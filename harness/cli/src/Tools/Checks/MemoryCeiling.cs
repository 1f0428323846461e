namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>Sets a hard limit on the GC heap until disposed. Allocations beyond it fail.</summary>
internal sealed class MemoryCeiling : IDisposable
{
    private const ulong None = 0;

    public MemoryCeiling(long bytes) => Set((ulong)bytes);

    public void Dispose() => Set(None);

    private static void Set(ulong bytes)
    {
        AppContext.SetData("GCHeapHardLimit", bytes);
        GC.RefreshMemoryLimit();
    }
}
