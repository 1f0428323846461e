using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>What the trials of other lives tell about a step.</summary>
internal sealed class LifeMemory
{
    /// <summary>The unlisted violations that both builds have had, each with the last fault before it.</summary>
    private readonly HashSet<(string? Fault, string Violation)> _shared = [];

    /// <summary>The errors with which the base has refused each call, or has exited.</summary>
    private readonly HashSet<(string Subject, string Error)> _guards = [];

    /// <summary>The calls that the base has accepted.</summary>
    private readonly HashSet<string> _served = new(StringComparer.Ordinal);

    private readonly HashSet<(bool IsBase, string Fault)> _repelled = [];

    /// <summary>Grows whenever an answer of this memory may have changed.</summary>
    public int Version => _shared.Count + _guards.Count + _served.Count;

    /// <summary>Learns from a trial, and completes its outcomes with what its life's earlier steps imply.</summary>
    public void Add(LifeTrial trial, LifeBugs bugs)
    {
        var (life, old, now, _) = trial;
        Complete(life, now, isBase: false, bugs);
        if (old is null)
            return;
        Complete(life, old, isBase: true, bugs);
        _shared.UnionWith(now[LifeOutcome.Violations]
            .Where(one => old[LifeOutcome.Violations].Contains(one) && LifeBugs.Find(bugs.Open, life, one) is null)
            .Select(violation => (life.Fault?.Step.Name, violation)));
        if (old.Exit is { } exit)
            _guards.Add(("", exit));
        else if (old.IsRefused)
            _guards.UnionWith(old[LifeOutcome.Answer].Select(error => (life.Step.Subject, error)));
        else if (life.Step.Action is KeyCall && old[LifeOutcome.Answer].Contains(LifeOutcome.Accepted))
            _served.Add(life.Step.Subject);
    }

    /// <summary>Checks whether both builds have had a violation after the same fault, so that it is a race.</summary>
    public bool IsShared(LifeChange change) => _shared.Contains((change.Life.Fault?.Step.Name, change.Now));

    /// <param name="subject">The call that is refused; empty for an exit.</param>
    public bool IsGuardOfBase(string subject, string error) => _guards.Contains((subject, error));

    /// <summary>Checks whether the base has a call, so that its "not implemented" only guards arguments.</summary>
    public bool IsCallOfBase(LifeStep step) => _served.Contains(step.Subject);

    private void Complete(Life life, LifeOutcome side, bool isBase, LifeBugs bugs)
    {
        if (life.Step.IsFault && !side.HasExit && side.Repels(life.Step))
            _repelled.Add((isBase, $"{life}"));
        else if (life.Step.IsFault)
            _repelled.Remove((isBase, $"{life}"));
        if (!side.HasExit && side[LifeOutcome.Stuck].Count == 0 && !side.Failures.Any())
            return;
        side.AddOutages(life, life.IsDamagedUnless(fault => _repelled.Contains((isBase, $"{fault}"))));
        var reported = side.Exit ?? new StepCourse(side).Exit;
        side.IsStruckByRace = !life.IsDamaged && !side.Errors.Any(error => error.Signature == reported)
            && side.Errors.Any(error => KnownExits.FindSimilar(error, bugs.Open) is not null);
    }
}
