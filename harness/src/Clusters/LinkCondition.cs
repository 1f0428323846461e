namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>What is done to one directed link.</summary>
public sealed record LinkCondition
{
    public static LinkCondition Clear { get; } = new();

    public bool IsCut { get; init; }

    public TimeSpan Delay { get; init; }

    /// <summary>0 for no limit.</summary>
    public long BytesPerSecond { get; init; }

    /// <summary>The share of packets that is lost.</summary>
    public double Lost { get; init; }

    /// <summary>The share of packets that is delivered twice.</summary>
    public double Duplicated { get; init; }

    /// <summary>Both conditions at once: the worse of each property.</summary>
    internal LinkCondition Combine(LinkCondition other) => new()
    {
        IsCut = IsCut || other.IsCut,
        Delay = Delay > other.Delay ? Delay : other.Delay,
        BytesPerSecond = new[] { BytesPerSecond, other.BytesPerSecond }.Where(rate => rate > 0).DefaultIfEmpty().Min(),
        Lost = Math.Max(Lost, other.Lost),
        Duplicated = Math.Max(Duplicated, other.Duplicated),
    };

    /// <summary>Does this to a link, on top of whatever else is done to it.</summary>
    internal async Task ImposeAsync(INetwork network, string from, string to, CancellationToken cancellationToken)
    {
        if (IsCut)
            await network.CutAsync(from, to, cancellationToken);
        if (Delay > TimeSpan.Zero || BytesPerSecond > 0)
            await network.SlowAsync(from, to, Delay, BytesPerSecond, cancellationToken);
        if (Lost > 0)
            await network.LoseAsync(from, to, Lost, cancellationToken);
        if (Duplicated > 0)
            await network.DuplicateAsync(from, to, Duplicated, cancellationToken);
    }
}
