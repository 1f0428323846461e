using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>What a campaign found out about a bug that is marked as fixed.</summary>
/// <param name="Id">The id of its entry.</param>
/// <param name="Reason">What the verdict rests on, as a clause.</param>
internal sealed record FixedBug(string Id, string Reason)
{
    /// <summary>Invalid if it is back; null if the campaign did not try it.</summary>
    public Verdict? Verdict { get; init; }

    /// <summary>The name of the runs that try it; null if requests do, or nothing.</summary>
    public string? Scenario { get; init; }

    /// <summary>The places to look at.</summary>
    public ImmutableArray<string> Source { get; init; } = [];

    /// <summary>The requests and replies that went wrong.</summary>
    public ImmutableArray<string> Details { get; init; } = [];

    /// <summary>The command that tries it again.</summary>
    public string? Replay { get; init; }

    internal bool Fails => Verdict > Checker.Verdicts.Verdict.Valid;

    internal string Title => Verdict switch
    {
        null => $"{Id} was not tested",
        Checker.Verdicts.Verdict.Valid => $"{Id} did not come back",
        Checker.Verdicts.Verdict.Invalid => $"{Id} is back",
        _ => $"the test of the fixed bug {Id} has no result",
    };

    /// <summary>Its result, and for a failure what to do next.</summary>
    public IEnumerable<string> ListLines(bool isWhole) => !Fails ? [$"{Title}: {Reason}"] :
    [
        $"{Title}: {Reason}",
        .. Details.Where(_ => isWhole).Select(line => $"   {line}"),
        .. Source.Take(isWhole ? Source.Length : 2).Select(place => $"   look at: {place}"),
        $"   replay: {Replay}",
    ];
}
