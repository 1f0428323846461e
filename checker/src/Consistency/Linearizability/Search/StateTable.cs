using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>Interns the model states of a search, and memoizes the transitions between them.</summary>
internal sealed class StateTable<TState>(IModel<TState> model, Alphabet alphabet, SearchBudget budget) : IDisposable
    where TState : notnull, IEquatable<TState>
{
    /// <summary>The state number returned for an illegal transition.</summary>
    public const int Impossible = -1;

    /// <summary>The estimated table overhead per state, in bytes.</summary>
    private const int StateBytes = 80;

    private const int StepBytes = 40;

    /// <summary>
    /// The number of distinct observations above which detecting dead-end states is too slow and is disabled.
    /// </summary>
    private const int MostObservations = 1 << 12;

    private readonly List<TState> _states = [];
    private readonly Dictionary<TState, int> _numbers = [];
    private readonly Dictionary<long, int> _steps = [];
    private readonly Call[] _observations = Observations(model, alphabet);
    private int _deadEnd = Impossible;
    private long _reserved;

    public TState this[int state] => _states[state];

    /// <summary>Whether there was memory for every state so far.</summary>
    public bool HasRoom { get; private set; } = true;

    public int Initial() => Number(model.Initial);

    public int Step(int state, int kind)
    {
        var step = ((long)state << 32) | (uint)kind;
        if (_steps.TryGetValue(step, out var next))
            return next;
        next = model.Step(_states[state], alphabet.Example(kind), out var after) ? Number(after) : Impossible;
        Reserve(StepBytes);
        _steps.Add(step, next);
        return next;
    }

    public void Dispose()
    {
        budget.Release(_reserved);
        _reserved = 0;
    }

    private int Number(TState state)
    {
        if (_numbers.TryGetValue(state, out var number))
            return number;
        var isLost = IsDeadEnd(state);
        if (isLost && _deadEnd != Impossible)
            return _deadEnd;
        Reserve(StateBytes + model.BytesOf(state));
        number = _states.Count;
        _states.Add(state);
        _numbers.Add(state, number);
        _deadEnd = isLost ? number : _deadEnd;
        return number;
    }

    /// <summary>Checks whether a state can lead to no observed result. All such states share one number.</summary>
    private bool IsDeadEnd(TState state)
    {
        if (_observations.Length == 0)
            return false;
        foreach (ref readonly var observation in _observations.AsSpan())
        {
            if (((ILookahead<TState>)model).LeadsTo(state, observation))
                return false;
        }

        return true;
    }

    private static Call[] Observations(IModel<TState> model, Alphabet alphabet)
    {
        Call[] observations = model is ILookahead<TState> ? [.. alphabet.Examples.Where(call => call.IsOk && model.IsObservation(call))] : [];
        return observations.Length <= MostObservations ? observations : [];
    }

    private void Reserve(long bytes)
    {
        if (budget.TryReserve(bytes))
            _reserved += bytes;
        else
            HasRoom = false;
    }
}
