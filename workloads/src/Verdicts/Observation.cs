namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>A kind of result of a scripted test that may count against the candidate.</summary>
internal enum Observation
{
    Violation,

    /// <summary>A violation that a busy machine or an open bug's race can also cause.</summary>
    RacyViolation,

    StepChange,
    AdminReply,
    LostReply,
    Reply,
    ReplyUnderLoad,
    RaceOutcome,
}
