using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>Gives a run's cause its severity. It looks only at what no known issue accepts.</summary>
internal static class CauseGravity
{
    /// <summary>The violations of consistency that name no key.</summary>
    private static readonly string[] OfWholeHistory =
        [HistoryKinds.DequeuedTwice, HistoryKinds.IncompatibleReads, HistoryKinds.NotEmpty];

    public static Severity Of(Cause cause) => ListSignatures(cause).Select(Of).DefaultIfEmpty(Severity.Outage).Min();

    /// <summary>
    /// A history cannot tell a lost write from a wrong read, so every violation of consistency is grave. Only a reply
    /// that a protocol's model rejects, without a write having left wrong data, counts as a wrong answer.
    /// </summary>
    /// <param name="signature">A signature or a mechanism.</param>
    public static Severity Of(string signature) =>
        (ExitTable.Classify(MechanismCatalogue.HarmOf(signature)), MechanismCatalogue.NameIn(signature)) switch
        {
            _ when DecryptionFailures.Matches(signature) => Severity.Grave,
            (not Severity.WrongAnswer and var severity, _) => severity,
            (_, var name) when name.EndsWith("-incompatible", StringComparison.Ordinal) =>
                signature.Contains(Mismatch.WrongEffect, StringComparison.Ordinal)
                    ? Severity.Grave
                    : Severity.WrongAnswer,
            (_, var name) => IsOfConsistency(name) ? Severity.Grave : Severity.Outage,
        };

    public static bool IsGrave(Cause cause) => Of(cause) == Severity.Grave;

    private static bool IsOfConsistency(string mechanism) => OfWholeHistory.Contains(mechanism)
        || MechanismCatalogue.ByName.GetValueOrDefault(mechanism)?.Scope == MechanismScope.Key;

    private static ImmutableArray<string> ListSignatures(Cause cause) => cause.Known is not null ? cause.NotAccepted :
    [
        cause.Mechanism, cause.Signature ?? cause.Mechanism,
        .. cause.Parts.Select(part => part.Signature), .. cause.Consequences,
    ];
}
