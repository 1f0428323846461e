using System.Collections.Concurrent;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Ends a life with one question: once its faults are over, does every node restart and serve all its data, twice?
/// It is thread-safe.
/// </summary>
/// <remarks>
/// The question is the step <c>recover</c>, so it is stored, shrunk and reproduced like any other. It is not asked of
/// a node that is still damaged, or of a life that has already failed.
/// </remarks>
/// <param name="asksAll">
/// Whether every life is asked. Otherwise those of a cluster are, and of the others the first of each kind.
/// </param>
internal sealed class LifeEndings(bool asksAll)
{
    private readonly ConcurrentDictionary<(string World, string Subject), bool> _asked = [];

    /// <summary>Appends the steps that a life lacks to end with two usual starts.</summary>
    public static Life Complete(Life life)
    {
        var last = (life.Step.Verb == "write" ? life.Parent! : life).Step;
        var hasRestarted = life.IsWritten
            && last.Name is "restart" or "start" or "repair" or "undo" or "rolling-restart" or "graceful-restart";

        // The write avoids U-05.
        var once = hasRestarted ? life : (life.IsWritten ? life : life.Then("write")).Then(LawfulSteps.RecoverName);
        return once.Then(LawfulSteps.RecoverName);
    }

    /// <summary>Returns a life with the ending that it will probably get, for an estimate of the time.</summary>
    public Life Expect(Life life) => life.IsCluster || (asksAll && !life.IsDamaged) ? Complete(life) : life;

    /// <summary>Returns the life of these trials with its ending; null if it gets none.</summary>
    public Life? Find(List<LifeTrial> trials)
    {
        var (life, _, last, _) = trials[^1];
        if (life.Step.Name == LawfulSteps.RecoverName || life.IsDamagedUnless(IsRepelled)
            || last.HasExit || last.IsUnsupported || last[LifeOutcome.Violations].Count > 0)
            return null;
        var subject = life.ListPrefixes().FindLast(one => one.Step.Verb is not ("write" or "wait" or "lead")
            && (one.Step.IsFault || !one.Step.IsStart))?.Step.Subject;
        return asksAll || life.IsCluster || _asked.TryAdd((life.World, subject ?? ""), value: true)
            ? Complete(life)
            : null;

        bool IsRepelled(Life fault) => trials.Find(one => one.Life.Depth == fault.Depth)?.Candidate
            is { HasExit: false } outcome && outcome.Repels(fault.Step);
    }
}
