using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>A specification as the search for a linearization uses it.</summary>
internal sealed class SpecificationModel<T> : IModel<Candidates<T>>, IDescribesMismatch<Candidates<T>>
    where T : IEquatable<T>
{
    private const int BytesPerCandidate = 1024;

    private readonly Dictionary<(string Function, OperationValue Value), IReadOnlyList<ISpecifiedStep<T>>> _steps = [];
    private readonly Func<Deviation, bool> _admits;

    /// <param name="empty">The contents at the start.</param>
    /// <param name="calls">The calls that it is to know.</param>
    /// <param name="admits">Which deviations count as the rule.</param>
    public SpecificationModel(T empty, IEnumerable<SharedCall<T>> calls, Func<Deviation, bool> admits)
    {
        _admits = admits;
        Initial = new Candidates<T>([new Candidate<T>(empty, [])]);
        foreach (var (call, steps) in calls.OrderBy(one => one.Call.Start))
        {
            _steps.TryAdd((call.Function, call.Value), steps);
            Table.Add(call);
        }
    }

    public string Name => "store";

    public Candidates<T> Initial { get; }

    /// <summary>Whether a read rules out candidates for the calls after it. That is exact, and much slower.</summary>
    public bool ReadsNarrow { get; init; }

    public CallTable Table { get; } = new();

    public IReadOnlyList<ISpecifiedStep<T>> StepsOf(in Call call) => _steps[(call.Function, call.Value)];

    public bool Step(Candidates<T> state, in Call call, out Candidates<T> next)
    {
        next = state;
        foreach (var step in StepsOf(call))
            next = next.After(step, call.Index, call.IsOk, _admits);
        return !next.IsEmpty;
    }

    public Mismatch? Describe(Candidates<T> state, in Call call)
    {
        foreach (var step in StepsOf(call))
        {
            var next = state.After(step, call.Index, call.IsOk, _admits);
            if (next.IsEmpty)
                return step.Describe(state.Likeliest);
            state = next;
        }

        return null;
    }

    public bool IsReadOnly(in Call call) => !ReadsNarrow && StepsOf(call).All(step => step.IsReadOnly);

    public bool IsObservation(in Call call) => true;

    public bool Accepts(in Call call) => _steps.ContainsKey((call.Function, call.Value));

    public long BytesOf(Candidates<T> state) => BytesPerCandidate * state.All.Count;
}
