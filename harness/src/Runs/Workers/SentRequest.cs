namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>One request as <see cref="CrashSuspects"/> tracks it. Its times are those of a logical clock.</summary>
internal sealed class SentRequest(string kind, string node, long start)
{
    public string Kind => kind;

    public string Node => node;

    public long Start => start;

    /// <summary>When it ended; the largest value while it is in flight.</summary>
    public long End { get; set; } = long.MaxValue;

    /// <summary>Whether its kind was a suspect when it began.</summary>
    public bool IsTrial { get; init; }

    /// <summary>Whether it is a write that a follower got although writes go to the leader as a rule.</summary>
    public bool IsForwarded { get; set; }

    /// <summary>Whether the node replied with an error, and so outlived it.</summary>
    public bool IsRefused { get; set; }
}
