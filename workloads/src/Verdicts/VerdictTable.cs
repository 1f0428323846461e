using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>Decides what an observation of a scripted test means for the candidate.</summary>
/// <remarks>
/// This is a sign test. If equal builds give an observation at random, the candidate gives it N times before the base
/// does once with a probability of at most 2^-N. docs/lives.md prints the table, and a test keeps the two equal.
/// </remarks>
internal static class VerdictTable
{
    /// <summary>An observation that has recurred gets this many times its patience for each hit.</summary>
    private const int RecurrenceFactor = 2;

    private const int MaxTrials = 40;

    public static ImmutableArray<Rule> Rules { get; } =
    [
        new(Observation.Violation, "data is lost, exposed or undecryptable, a nonce is reused, or an undamaged or "
            + "repaired node exits", Hits: 1, Patience: 6),
        new(Observation.RacyViolation, "such a node does not serve, or an open bug lists the violation", 7, 6),
        new(Observation.StepChange, "a step of a life has another outcome", 7, 6),
        new(Observation.AdminReply, "an admin call gets another reply", 5, 2),
        new(Observation.LostReply, "a request gets no reply", 2, 0),
        new(Observation.Reply, "a client's request gets another reply", 16, 0),
        new(Observation.ReplyUnderLoad, "the same, but only beside other requests; the result is `unknown`", 16, 0),
        new(Observation.RaceOutcome, "a request that races itself has a new outcome; on two clusters", 30, 0),
    ];

    public static Rule Find(Observation observation) => Rules.Single(rule => rule.Observation == observation);

    public static Ruling Decide(Observation observation, Tally tally, Listing listing)
    {
        var rule = Find(observation);
        if (tally.Hits == 0)
            return Ruling.Passes;
        if (listing == Listing.Fixed && tally.Hits >= rule.Hits)
            return Ruling.Fails;
        if ((listing != Listing.Fixed && tally.BaseHits > 0) || (listing == Listing.Open && tally.BaseHits is null))
            return Ruling.Passes;

        // The base needs some trials to show that it has the observation too.
        if (tally.Hits >= rule.Hits && (tally.BaseHits is null || tally.Trials > rule.Patience))
            return Ruling.Fails;
        var patience = tally.Hits == 1 ? rule.Patience : RecurrenceFactor * tally.Hits * rule.Patience;
        if (tally.Hits == tally.Trials || tally.Trials <= Math.Min(patience, MaxTrials - 1))
            return Ruling.NeedsReplay;
        var isKnownRace = listing == Listing.OpenElsewhere && tally.BaseHits is null;
        return tally.Hits == 1 || isKnownRace ? Ruling.Passes : Ruling.Unknown;
    }

    /// <param name="Hits">How often the candidate must give it while the base never does.</param>
    /// <param name="Patience">
    /// The replays after which a single hit is put down to chance. It is 0 for clients' requests, which are cheap and
    /// are replayed some hundred times.
    /// </param>
    public sealed record Rule(Observation Observation, string Meaning, int Hits, int Patience);
}
