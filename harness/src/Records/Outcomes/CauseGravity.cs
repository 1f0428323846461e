using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>Gives a run's cause its severity. It looks only at what no known issue accepts.</summary>
internal static class CauseGravity
{
    public static Severity Of(Cause cause) => ListSignatures(cause).Select(Of).DefaultIfEmpty(Severity.Outage).Min();

    /// <summary>
    /// Only a reply that a protocol's model rejects, without a write having left wrong data, counts as a wrong answer.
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
            _ => Severity.Outage,
        };

    public static bool IsGrave(Cause cause) => Of(cause) == Severity.Grave;

    private static ImmutableArray<string> ListSignatures(Cause cause) => cause.Known is not null ? cause.NotAccepted :
    [
        cause.Mechanism, cause.Signature ?? cause.Mechanism,
        .. cause.Parts.Select(part => part.Signature), .. cause.Consequences,
    ];
}
