using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>A request that failed or was slow, with its one reason.</summary>
/// <param name="Meaning">What its error means; null if that is not a lawful one. Slowness counts as a timeout.</param>
/// <param name="Detail">Which fault, step, refusal or known issue, for a person.</param>
internal sealed record AccountEntry(Attempt Attempt, ErrorMeaning? Meaning, Reason Reason, string Detail)
{
    /// <summary>Whether it has no reason, but waited while the nodes themselves kept the processors busy.</summary>
    public bool WaitedForCpu { get; init; }

    /// <summary>Whether it is part of a <see cref="Blockages">blockage</see>.</summary>
    public bool IsBlocked { get; init; }

    /// <summary>Whether its only reason is that the user's list allows its error at any time.</summary>
    public bool IsAdoptedAnswer { get; init; }

    /// <summary>Whether a known issue is its only reason.</summary>
    public bool NeedsIssue { get; init; }

    /// <summary>Whether its error may be a lawful one in words that no list has.</summary>
    public bool IsUnlisted => Meaning is null && IsAboutCluster(Attempt.Completion);

    public long Time => Attempt.Completion.Time;

    public string Error => Attempt.Completion.Error ?? "";

    public string Signature => field ??= ErrorSignature.Of(LawfulErrors.Unwrap(Error));

    /// <summary>Whether the node said that it could not serve, and not that its data or its code is wrong.</summary>
    public static bool IsAboutCluster(Operation failed) => failed is { Failure: Failure.NodeError, Error: { } error }
        && !Rejections.IsOne(error) && !DecryptionFailures.IsOne(error) && !PanicText.IsIn(error);
}
