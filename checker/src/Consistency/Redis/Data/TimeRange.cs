namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>Bounds on a moment of the server's clock, in milliseconds of the run.</summary>
internal readonly record struct TimeRange(long Earliest, long Latest)
{
    /// <summary>Later than any time or TTL, and small enough to add without overflow.</summary>
    public const long Far = 1L << 56;

    public static TimeRange Any { get; } = new(-Far, Far);

    public TimeRange Add(long milliseconds) => new(Earliest + milliseconds, Latest + milliseconds);
}
