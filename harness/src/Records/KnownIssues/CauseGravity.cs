using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Tells which unlisted causes may pass as a warning. It looks only at what no known issue accepts.</summary>
internal static class CauseGravity
{
    private static readonly string[] LostWrites =
        [MechanismCatalogue.WriteLost, "object-lost", "log-not-applied", "live-value-collected", "replicas-differ"];

    /// <summary>Whether a cause exposes data or keys, endangers a nonce, or loses a write. It always fails.</summary>
    public static bool IsGrave(Cause cause) => ListMechanisms(cause).Any(mechanism => IsGrave(mechanism, step: null))
        || (cause.Known is null && (cause.First.Is(HistoryKinds.LostUpdate) || cause.HasWrongFinalRead
            || cause.Parts.SelectMany(part => part.Steps ?? []).Append(cause.First.Diagnosis)
                .Any(step => IsGrave(cause.Mechanism, step))));

    /// <param name="signature">A signature or a mechanism.</param>
    /// <param name="step">The wrong step, if there is one.</param>
    public static bool IsGrave(string signature, string? step) => FindingHarms.Of(signature) == Harm.ExposesData
        || LostWrites.Contains(MechanismCatalogue.NameIn(signature), StringComparer.Ordinal)
        || (step is not null && IssueExplanation.IsLostWrite(step));

    /// <summary>Whether a cause has only replies that a model of consistency or of a protocol rejects.</summary>
    public static bool IsWrongAnswer(Cause cause) => ListMechanisms(cause).All(name => KindCatalogue.All.Any(kind =>
        kind.Mechanism is { } mechanism && mechanism.Name == name
        && (mechanism.Scope == MechanismScope.Key
            || (kind.CanBeQuarantined && FindingHarms.Of(name) == Harm.WrongAnswer))));

    private static ImmutableArray<string> ListMechanisms(Cause cause) => cause.Known is null
        ? [cause.Mechanism, .. cause.Parts.Select(part => part.Mechanism), .. cause.Consequences]
        : cause.NotAccepted;
}
