namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The faults applied to one directed link.</summary>
internal sealed record LinkCondition
{
    public static LinkCondition Clear { get; } = new();

    public bool IsCut { get; init; }

    public TimeSpan Delay { get; init; }

    /// <summary>The rate limit; 0 for none.</summary>
    public long BytesPerSecond { get; init; }

    /// <summary>The share of packets that is lost.</summary>
    public double Lost { get; init; }

    /// <summary>The share of packets that is delivered twice.</summary>
    public double Duplicated { get; init; }

    /// <summary>Merges two conditions, taking the more severe value of each property.</summary>
    internal LinkCondition Combine(LinkCondition other) => new()
    {
        IsCut = IsCut || other.IsCut,
        Delay = Delay > other.Delay ? Delay : other.Delay,
        BytesPerSecond = new[] { BytesPerSecond, other.BytesPerSecond }.Where(rate => rate > 0).DefaultIfEmpty().Min(),
        Lost = Math.Max(Lost, other.Lost),
        Duplicated = Math.Max(Duplicated, other.Duplicated),
    };

    /// <summary>Applies this condition to a link in addition to its existing faults.</summary>
    internal async Task ApplyAsync(INetwork network, string from, string to, CancellationToken cancellationToken)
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
