using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>A failed or slow request, with the cause attributed to it.</summary>
/// <param name="Meaning">
/// The error's category; null if a correct node never gives it. Slowness counts as a timeout.
/// </param>
/// <param name="Detail">Which fault, step, refusal or known issue, for a person.</param>
internal sealed record AccountEntry(Attempt Attempt, ErrorMeaning? Meaning, Reason Reason, string Detail)
{
    /// <summary>Whether the request is unexplained, but waited while the nodes themselves saturated the CPUs.</summary>
    public bool WaitedForCpu { get; init; }

    /// <summary>
    /// Whether the request is part of a sustained run of failures that <see cref="Blockages"/> found.
    /// </summary>
    public bool IsBlocked { get; init; }

    /// <summary>Whether the failure is accepted only because the user's list allows its error at any time.</summary>
    public bool IsAdoptedAnswer { get; init; }

    /// <summary>Whether only a known issue explains the request.</summary>
    public bool NeedsIssue { get; init; }

    /// <summary>Whether no table knows the error, so that <c>Meaning</c> comes from the circumstances.</summary>
    public bool IsUnlisted { get; init; }

    public long Time => Attempt.Completion.Time;

    public string Error => Attempt.Completion.Error ?? "";

    public string Signature => field ??= ErrorSignature.Of(ErrorTexts.Unwrap(Error));
}
