namespace Elastickv.Node.Redis.Routing;

/// <summary>A thread-safe, non-blocking limit on concurrent expensive commands.</summary>
/// <param name="count">The number of slots; 0 or less for no limit.</param>
internal sealed class HeavySlots(int count)
{
    private int _taken;

    public bool TryTake()
    {
        if (Interlocked.Increment(ref _taken) <= count || count <= 0)
            return true;

        Release();
        return false;
    }

    public void Release() => Interlocked.Decrement(ref _taken);
}
