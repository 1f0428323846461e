using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>Gives a run's cause its severity. It looks only at what no known issue accepts.</summary>
internal static class CauseGravity
{
    public static Severity Of(Cause cause)
    {
        var severity = ListMechanisms(cause).Select(name => Of(name, step: null)).DefaultIfEmpty(Severity.Outage).Min();
        var losesData = cause.Known is null && (cause.HasWrongFinalRead
            || cause.First.Is(HistoryKinds.LostUpdate) || cause.First.Is(HistoryKinds.GarbageRead)
            || cause.Parts.SelectMany(part => part.Steps ?? []).Append(cause.First.Diagnosis)
                .Any(step => Of(cause.Signature ?? cause.Mechanism, step) == Severity.Grave));
        return losesData ? Severity.Grave : severity;
    }

    /// <summary>Only a reply that a model of consistency or of a protocol rejects counts as a wrong answer.</summary>
    /// <param name="signature">A signature or a mechanism.</param>
    /// <param name="step">The wrong step, if there is one.</param>
    public static Severity Of(string signature, string? step) =>
        ExitTable.Classify(MechanismCatalogue.HarmOf(signature)) switch
        {
            _ when DecryptionFailures.Matches(signature) || (step is not null && IssueExplanation.IsLostWrite(step)) =>
                Severity.Grave,
            Severity.WrongAnswer when !IsOfModel(MechanismCatalogue.NameIn(signature)) => Severity.Outage,
            var severity => severity,
        };

    public static bool IsGrave(Cause cause) => Of(cause) == Severity.Grave;

    private static bool IsOfModel(string mechanism) =>
        KindCatalogue.All.Any(kind => kind.Mechanism?.Name == mechanism && kind.CanBeQuarantined)
        || mechanism == MechanismCatalogue.NodeBehind.Name;

    private static ImmutableArray<string> ListMechanisms(Cause cause) => cause.Known is null
        ? [cause.Mechanism, .. cause.Parts.Select(part => part.Mechanism), .. cause.Consequences]
        : cause.NotAccepted;
}
