namespace Elastickv.Node.Defects.Resources;

internal sealed class MemoryLeak() : LeakPerWrite("memory-leak")
{
    public override string Summary => "The leader keeps 64 KiB for every write.";

    protected override object Acquire() => new byte[64 << 10];
}
