using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>Adapts a store specification to the model interface of the linearizability search.</summary>
internal sealed class SpecificationModel<T> : IModel<Candidates<T>>, IDescribesMismatch<Candidates<T>>
    where T : IEquatable<T>
{
    private const int BytesPerCandidate = 1024;

    private readonly Dictionary<(string Function, OperationValue Value), IReadOnlyList<ISpecifiedStep<T>>> _steps = [];
    private readonly Func<Deviation, bool> _admits;

    /// <param name="empty">The initial contents.</param>
    /// <param name="admits">Which deviations are allowed.</param>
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

    /// <summary>
    /// Whether a read narrows the set of possible states for later calls. This is exact but much slower.
    /// </summary>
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
