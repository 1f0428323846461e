namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>One request as <see cref="CrashSuspects"/> tracks it. Its times are those of a logical clock.</summary>
internal sealed class SentRequest(string kind, string node, long start)
{
    public string Kind => kind;

    public string Node => node;

    public long Start => start;

    /// <summary>The logical end time; <c>long.MaxValue</c> while in flight.</summary>
    public long End { get; set; } = long.MaxValue;

    /// <summary>Whether the request's type was suspected of causing crashes when it was sent.</summary>
    public bool IsTrial { get; init; }

    /// <summary>Whether the request failed with a definite error instead of a timeout or lost connection.</summary>
    public bool IsRefused { get; set; }
}
