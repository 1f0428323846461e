namespace Elastickv.Jepsen.Harness.Clusters.Links;

/// <summary>What a link does to bytes now.</summary>
internal sealed record LinkState(bool Cut, TimeSpan Delay, long BytesPerSecond)
{
    public static readonly LinkState Clear = new(Cut: false, TimeSpan.Zero, BytesPerSecond: 0);

    /// <summary>How many of its two nodes the suite has isolated for its own purposes.</summary>
    public int Isolations { get; init; }

    public bool IsBlocked => Cut || Isolations > 0;

    public bool IsSlow => Delay > TimeSpan.Zero || BytesPerSecond > 0;

    public bool IsClear => !IsBlocked && !IsSlow;

    public LinkState Heal() => Clear with { Isolations = Isolations };
}
