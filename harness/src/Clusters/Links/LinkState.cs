namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>The faults currently applied to a proxied link.</summary>
internal sealed record LinkState(bool Cut, TimeSpan Delay, long BytesPerSecond)
{
    public static readonly LinkState Clear = new(Cut: false, TimeSpan.Zero, BytesPerSecond: 0);

    /// <summary>How many of the link's two nodes the suite has isolated independently of faults.</summary>
    public int Isolations { get; init; }

    public bool IsBlocked => Cut || Isolations > 0;

    public bool IsSlow => Delay > TimeSpan.Zero || BytesPerSecond > 0;

    public bool IsClear => !IsBlocked && !IsSlow;

    public LinkState Heal() => Clear with { Isolations = Isolations };
}
