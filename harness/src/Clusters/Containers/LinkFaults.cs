namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>The faults currently applied to one directed link.</summary>
internal sealed record LinkFaults
{
    public static readonly LinkFaults None = new();

    public bool Cut { get; init; }

    /// <summary>The share of packets that is lost.</summary>
    public double Lost { get; init; }

    /// <summary>The share of packets delivered twice.</summary>
    public double Doubled { get; init; }

    public TimeSpan Delay { get; init; }

    /// <summary>The rate limit; 0 for none.</summary>
    public long BytesPerSecond { get; init; }

    /// <summary>Whether the link needs traffic shaping (a delay or rate limit) at the sender.</summary>
    public bool IsShaped => Delay > TimeSpan.Zero || BytesPerSecond > 0;
}
