namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// The kinds of inconclusive finding that a slow machine can cause, and a retry may therefore clear. Unlisted kinds are
/// attributed to the node and stay in the verdict.
/// </summary>
internal static class LoadEffects
{
    private static readonly HashSet<FindingKind> Kinds =
    [
        // Time-outs.
        RunKinds.Starved, RunKinds.UnexplainedRequests, CoverageKinds.SuiteStalled, CoverageKinds.WaitExpired,
        CoverageKinds.PlanStuck, CoverageKinds.StepNotDone, CoverageKinds.SetupFailed, CoverageKinds.ActionTimedOut,
        CoverageKinds.NotRestored, CoverageKinds.NotHealed, CoverageKinds.NotCaughtUp, CoverageKinds.NotRead,
        CoverageKinds.NoFinalReads, EvidenceKinds.NotAtRest, EvidenceKinds.RegistryLate, EvidenceKinds.NotCaptured,
        HistoryKinds.NotDrained,

        // Too few operations or samples.
        CoverageKinds.NotTried, CoverageKinds.NoReads, CoverageKinds.NoWrites, CoverageKinds.FewReads,
        CoverageKinds.FewWrites, CoverageKinds.FewPairs, CoverageKinds.NoKeys, CoverageKinds.MostlyRefused,
        EnvelopeKinds.RotationWithoutEffect, EvidenceKinds.ControlDark, EvidenceKinds.NothingCompared,
        ResourceKinds.TooFewCheckpoints, ResourceKinds.PossibleLeak,

        // A part of the plan did not take place.
        CoverageKinds.NotReached, CoverageKinds.RaceNotReached, CoverageKinds.FaultNotReached,
        CoverageKinds.FaultDropped, CoverageKinds.RefusalNotReached, CoverageKinds.ProbeNotReached,
        CoverageKinds.CollectorNotReached, CoverageKinds.NoControl, CoverageKinds.OverlapMissed,
        CoverageKinds.QuietPeriodSkipped, CoverageKinds.CutShort, CoverageKinds.Abandoned, CoverageKinds.FaultAvoided,
        CoverageKinds.FaultUnavailable, CoverageKinds.FaultUnsupported, CoverageKinds.StepUnsupported,
        EvidenceKinds.NoDisk,

        // The suite ran out of time, memory or space.
        EvidenceKinds.GaveUp, EvidenceKinds.MemoryLimit, HistoryKinds.NotDecided, HistoryKinds.PartlyDecided,
        CoverageKinds.StoreFull, CoverageKinds.MachineShortage,
    ];

    public static bool Explain(Finding doubt) => Kinds.Contains(KindCatalogue.Of(doubt.Kind));
}
