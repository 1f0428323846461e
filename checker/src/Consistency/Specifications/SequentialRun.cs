using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>
/// Checks requests against a specification in a fixed order. Reports a known deviation as soon as one is needed to
/// explain the replies.
/// </summary>
/// <param name="empty">The initial contents.</param>
/// <param name="group">The key group's name, for findings.</param>
internal sealed class SequentialRun<T>(T empty, string kind, string? group)
    where T : IEquatable<T>
{
    public Candidates<T> State { get; set; } = new([new Candidate<T>(empty, [])]);

    public Func<Deviation, bool> Admits { get; init; } = _ => true;

    public List<Finding> Findings { get; } = [];

    /// <summary>
    /// Applies a step. Returns false and changes nothing if even the allowed deviations cannot explain its reply.
    /// </summary>
    public bool TryRun(in Call call, ISpecifiedStep<T> step)
    {
        var next = State.After(step, call.Index, call.IsOk, Admits);
        if (next.IsEmpty)
            return false;
        var needs = next.All[0].Needs;
        foreach (var (deviation, operation) in needs.Distinct())
        {
            var mismatch = step.Describe(State.Likeliest);
            Report(call, deviation.Variant, $"{deviation.Summary} {mismatch.Message}", operation, mismatch);
            Findings[^1] = Findings[^1] with { IsDeviation = true };
            if (deviation.Standing == Standing.Inconclusive)
                Findings[^1] = Findings[^1] with { Kind = HistoryKinds.NotInModel, IsDoubt = true };
        }

        State = needs.IsEmpty
            ? next
            : new Candidates<T>(next.All.Select(one => one with { Needs = one.Needs.RemoveRange(needs) }));
        return true;
    }

    /// <param name="call">The operation whose reply is wrong.</param>
    /// <param name="variant">The name of the difference.</param>
    /// <param name="write">The earlier operation that it is blamed on, if any.</param>
    /// <param name="mismatch">Null if the operation is wrong as a whole.</param>
    public void Report(
        in Call call, string variant, string message, long? write, Mismatch? mismatch, FindingFact? fact = null) =>
        Findings.Add(new Finding(kind, message)
        {
            Key = group,
            Node = call.Node,
            Operations = write is { } earlier && earlier != call.Index ? [earlier, call.Index] : [call.Index],
            Subject = variant,
            Variant = variant,
            Fact = fact,
            Wrong = mismatch?.Locate(call.Index),
        });
}
