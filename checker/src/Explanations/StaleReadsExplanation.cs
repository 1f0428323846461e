using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Lets some reads return older values, by moving their invocations back. Their results are still checked: a value that
/// is older than that, or was never written, stays a violation.
/// </summary>
internal sealed record StaleReadsExplanation : IssueExplanation
{
    /// <summary>The maximum delay, in nanoseconds, between the end of a fault and its timeline event.</summary>
    private const long EventDelay = 100_000_000;

    /// <summary>The commands that may return stale values; empty for every read.</summary>
    public ImmutableArray<string> Commands { get; init; } = [];

    /// <summary>The required Raft role of the node that serves the read.</summary>
    public NodeRole Through { get; init; }

    /// <summary>
    /// The event after which reads may return data as old as the event's start. Such reads must begin within the
    /// trigger's window and end after the event.
    /// </summary>
    public IssueTrigger? When { get; init; }

    /// <summary>Whether reads that complete during the trigger event may also be stale.</summary>
    public bool Throughout { get; init; }

    /// <summary>
    /// The seconds that a node may need to resume on a busy machine. If set, the window for stale reads starts at the
    /// node's first successful reply after the triggering event.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ResumesWithin { get; init; }

    /// <summary>The maximum staleness of a read in seconds, used instead of a trigger.</summary>
    public double? Age { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override ExplanationStage Stage => ExplanationStage.Weaken;

    internal override void CheckParameters()
    {
        Parameters.CheckTexts(Commands, "commands");
        Parameters.CheckSeconds(Age, "age");
        Parameters.CheckSeconds(ResumesWithin, "resumes-within");
        Parameters.Require(ResumesWithin is null || When is not null, "\"resumes-within\" needs \"when\"");
        Parameters.Require(
            When is null ? Age is not null : When.Seconds is not null && Age is null,
            "stale reads need a bound: give either \"age\", or \"when\" with \"seconds\"");
    }

    internal override void Apply(ExplanationContext context)
    {
        var windows = context.FindWindows(When).ConvertAll(window => CountFromFirstReply(window, context.Evidence));
        var reads = context.Evidence.Attempts.FindAll(attempt => attempt.IsOk && !attempt.Request.Writes);
        var writes = context.Evidence.Attempts
            .Where(one => one.Request.Writes && one.Completion.Type != OperationType.Fail)
            .ToLookup(one => one.Invocation.Key, one => one.Invocation, StringComparer.Ordinal);
        var (exposed, weakened) = (0, 0);
        foreach (var read in reads.Where(read => read.Sends(Commands)))
        {
            var (begin, end) = (read.Invocation.Time, read.Completion.Time);
            var oldest = Age is { } age
                ? begin - Parameters.ToNanoseconds(age)
                : windows
                    .Where(window => window.Covers(read.Node, begin) && (Throughout || end >= window.End - EventDelay))
                    .Min(window => (long?)window.Begin);
            if (oldest is { } time
                && context.Evidence.Leadership.MayHave(Through, read.Node, begin)
                && context.History.InvokeAt(read, Math.Max(0, time)))
            {
                // The issue's own scenario exposes most reads on purpose. A current one has needed no excuse.
                if (context.Issue.IsProvoked && IsCurrent(read, writes[read.Invocation.Key]))
                    context.History.Weakened.Remove(read.Completion.Index);
                else
                    weakened++;
                exposed++;
            }
        }

        if (When is null)
            context.RecordTriggers(exposed);
        context.Count(weakened, reads.Count, "reads");
    }

    private TriggerWindow CountFromFirstReply(TriggerWindow window, RunEvidence evidence)
    {
        if (ResumesWithin is not { } seconds)
            return window;
        var delay = evidence.Attempts
            .Where(one => one.IsOk && one.Completion.Time >= window.End && window.Covers(one.Node, one.Invocation.Time))
            .Min(one => (long?)(one.Completion.Time - window.End));
        return window with { Until = window.Until + Math.Min(delay ?? 0, Parameters.ToNanoseconds(seconds)) };
    }

    /// <summary>Whether a read returned the value of the last write that was sent to its register.</summary>
    private static bool IsCurrent(Attempt read, IEnumerable<Operation> writes) =>
        writes.Where(write => write.Index < read.Completion.Index).MaxBy(write => write.Index)
            is { Function: FunctionName.Write } last && last.Value == read.Completion.Value;
}
