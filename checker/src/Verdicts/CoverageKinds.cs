namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The finding kinds for runs that did not exercise what a check requires.</summary>
internal static class CoverageKinds
{
    public static readonly FindingKind NotRestored = new("not-restored", RankedMechanisms.NotServing)
    {
        Lack = Lack.DidNotHappen,
    };

    public static readonly FindingKind NotRead = new("not-read", RankedMechanisms.NotServing)
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadNodeLog,
    };

    public static readonly FindingKind NoFinalReads = new("no-final-reads", RankedMechanisms.NotServing)
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadNodeLog,
    };

    public static readonly FindingKind StepNotDone = new("step-not-done", RankedMechanisms.NotServing)
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.ReadStepAttempts,
        IsAboutSubject = true,
    };

    public static readonly FindingKind SilentStart = new("silent-start", RankedMechanisms.NotServing)
    {
        Advice = Remedies.ReadNodeLog,
    };

    public static readonly FindingKind NotCaughtUp = new("not-caught-up", RankedMechanisms.NotServing)
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.ReadNodeLog,
    };

    public static readonly FindingKind NotReached = new("not-reached") { Lack = Lack.NotServed, IsAboutSubject = true };

    public static readonly FindingKind SetupFailed = new("setup-failed")
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadClientErrors,
        IsAboutSubject = true,
    };

    public static readonly FindingKind NotTried = new("not-tried") { Lack = Lack.NotServed };

    public static readonly FindingKind NoReads = new("no-reads")
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadClientErrors,
    };

    public static readonly FindingKind NoWrites = new("no-writes")
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadClientErrors,
    };

    public static readonly FindingKind FewReads = new("few-reads")
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadClientErrors,
    };

    public static readonly FindingKind FewWrites = new("few-writes")
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadClientErrors,
    };

    public static readonly FindingKind MostlyRefused = new("mostly-refused")
    {
        Lack = Lack.NotServed,
        Advice = Remedies.ReadRequests,
        IsAboutSubject = true,
    };

    public static readonly FindingKind FewPairs = new("few-pairs")
    {
        Lack = Lack.DidNotHappen,
        Advice = "Run it for longer, without a low --rate, or on a machine with less load.",
    };

    public static readonly FindingKind RaceNotReached = new("race-not-reached")
    {
        Lack = Lack.DidNotHappen,
        Advice = "Look in the history for errors of that row and of its first rows. If there are none, run for longer.",
        IsAboutSubject = true,
    };

    public static readonly FindingKind NoKeys = new("no-keys") { Lack = Lack.NotServed };

    public static readonly FindingKind FaultNotReached = new("fault-not-reached")
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.TryAgain,
    };

    public static readonly FindingKind FaultDropped = new("fault-dropped")
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.TryAgain,
    };

    public static readonly FindingKind RefusalNotReached = new("refusal-not-reached") { Lack = Lack.DidNotHappen };
    public static readonly FindingKind NoControl = new("no-control") { Lack = Lack.DidNotHappen };

    public static readonly FindingKind OverlapMissed = new("overlap-missed")
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.TryAgain,
    };

    public static readonly FindingKind ActionFailed = new("action-failed")
    {
        Lack = Lack.DidNotHappen,
        Advice = "Correct the step. If a fault may make it fail, add \"may-fail\": true.",
    };

    public static readonly FindingKind ActionTimedOut = new("action-timed-out")
    {
        Lack = Lack.DidNotHappen,
        Advice = "Correct the step or raise its \"timeout\".",
    };

    public static readonly FindingKind ProbeNotReached = new("probe-not-reached") { Lack = Lack.DidNotHappen };

    public static readonly FindingKind PlanStuck = new("plan-stuck")
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.ReadStepAttempts,
        AffectsEveryCheck = true,
    };

    public static readonly FindingKind WaitExpired = new("wait-expired") { Lack = Lack.DidNotHappen };
    public static readonly FindingKind QuietPeriodSkipped = new("quiet-period-skipped") { Lack = Lack.DidNotHappen };

    public static readonly FindingKind CollectorNotReached = new("collector-not-reached")
    {
        Lack = Lack.DidNotHappen,
        Advice = Remedies.SoakLonger,
    };

    public static readonly FindingKind StoreFull = new("store-full")
    {
        Advice = Remedies.FreeSpace,
        AffectsEveryCheck = true,
    };

    public static readonly FindingKind MachineShortage = new("machine-shortage")
    {
        Advice = "Check this machine's limits with the doctor command, and replay the run.",
        AffectsEveryCheck = true,
    };

    public static readonly FindingKind CutShort = new("cut-short")
    {
        Advice = Remedies.LetFinish,
        AffectsEveryCheck = true,
    };

    public static readonly FindingKind Abandoned = new("abandoned")
    {
        Advice = Remedies.LetFinish,
        AffectsEveryCheck = true,
    };

    public static readonly FindingKind SuiteStalled = new("suite-stalled") { Advice = Remedies.LowerLoad };
    public static readonly FindingKind StepUnsupported = new("step-unsupported") { Advice = Remedies.UseOtherBuild };
    public static readonly FindingKind FaultUnsupported = new("fault-unsupported") { Advice = Remedies.UseOtherBuild };
    public static readonly FindingKind FaultUnavailable = new("fault-unavailable") { Advice = Remedies.RunDoctor };
    public static readonly FindingKind FaultAvoided = new("fault-avoided") { Advice = Remedies.DropKnown };
    public static readonly FindingKind MostlyExcused = new("mostly-excused") { IsAboutSubject = true };
    public static readonly FindingKind NoNodes = new("no-nodes");
    public static readonly FindingKind NotHealed = new("not-healed");
    public static readonly FindingKind NoStarts = new("no-starts");
    public static readonly FindingKind WrongFlags = new("wrong-flags");

    /// <summary>Only verdicts of earlier releases have this kind.</summary>
    public static readonly FindingKind Quarantined = new("quarantined");
}
