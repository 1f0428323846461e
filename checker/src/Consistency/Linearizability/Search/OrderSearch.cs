using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Searches for a linearization depth first with memoization: Wing and Gong's algorithm with Lowe's improvements.
/// <see cref="SearchLookahead{TState}"/> and <see cref="FewestOptional"/> prune dead branches.
/// </summary>
/// <remarks>
/// Three reductions preserve completeness. A legal read is linearized at once, since it changes nothing. Among
/// equivalent pending calls, the one that completes first goes first, since they are interchangeable. An indeterminate
/// call is linearized only if the next call depends on it, since it could otherwise be omitted.
/// </remarks>
internal sealed class OrderSearch<TState> : IDisposable
    where TState : notnull, IEquatable<TState>
{
    private const int NoObligation = -1;
    private const int StepsBetweenLimitChecks = 1 << 10;

    private readonly Alphabet _alphabet;
    private readonly bool[] _isReadOnly;
    private readonly EventList _events;
    private readonly OptionalCalls _optional;
    private readonly StateTable<TState> _states;
    private readonly ConfigurationCache _cache;
    private readonly FewestOptional _fewest;
    private readonly SearchLookahead<TState>? _lookahead;
    private readonly IHasParts<TState>? _parts;
    private readonly Window _window;
    private readonly List<Frame> _stack = [];

    private int _state;
    private int _obligation = NoObligation;
    private UInt128 _placed;
    private UInt128 _certain;
    private int _certainPlaced;
    private int _tried = Window.Start;
    private int _steps;

    public OrderSearch(Partition partition, Alphabet alphabet, IModel<TState> model, SearchBudget budget)
    {
        _alphabet = alphabet;
        _isReadOnly = [.. _alphabet.Examples.Select(call => model.IsReadOnly(call))];
        _events = new EventList(partition.Calls);
        _optional = new OptionalCalls(partition.Calls, _alphabet);
        _states = new StateTable<TState>(model, _alphabet, budget);
        _cache = new ConfigurationCache(budget);
        _fewest = new FewestOptional(_optional, budget);
        _lookahead = model is ILookahead<TState> able ? new SearchLookahead<TState>(able, _alphabet, call => model.IsObservation(call), _events, _optional) : null;
        _parts = model as IHasParts<TState>;
        _window = new Window(_events, _alphabet, partition);
        _state = _states.Initial();
    }

    public long Configurations { get; private set; }

    public LongestPrefix Longest { get; } = new();

    /// <summary>The current partial linearization, as call indices.</summary>
    public ImmutableArray<int> Placed => [.. _stack.Select(frame => frame.Call)];

    /// <summary>The model state after the calls linearized so far.</summary>
    public TState State => _states[_state];

    /// <summary>The model state after the longest partial linearization found.</summary>
    public TState StuckState => _states[Longest.State];

    /// <summary>Starts or resumes the search, until it ends or the time slice expires.</summary>
    public SearchEnd Run(SearchBudget turn)
    {
        if (_steps == 0)
            LinearizeReads();
        while (!_events.IsEmpty)
        {
            if (++_steps % StepsBetweenLimitChecks == 0 && LimitIsHit(turn, out var end))
                return end;
            if (LinearizeNext(_tried))
                _tried = Window.Start;
            else if (!Backtrack(out _tried))
                return SearchEnd.Exhausted;
        }

        return SearchEnd.Found;
    }

    public void Dispose()
    {
        _cache.Dispose();
        _fewest.Dispose();
        _states.Dispose();
    }

    private bool LimitIsHit(SearchBudget turn, out SearchEnd end)
    {
        turn.CancellationToken.ThrowIfCancellationRequested();
        end = _states.HasRoom ? SearchEnd.OutOfTime : SearchEnd.OutOfMemory;
        return !_states.HasRoom || turn.TimeIsUp;
    }

    /// <summary>
    /// Linearizes the first candidate after <c>tried</c> that reaches an unvisited configuration. Returns false if
    /// there is none.
    /// </summary>
    private bool LinearizeNext(int tried)
    {
        _window.Scan();
        var firstPlace = 0;
        if (tried < _events.CallCount)
        {
            for (var call = _window.After(tried); call >= 0; call = _window.After(call))
            {
                if (_window.GoesFirst(call) && TryLinearize(call, place: -1))
                    return true;
            }
        }
        else
        {
            firstPlace = tried - _events.CallCount + 1;
        }

        for (var place = firstPlace; place < _optional.KindCount; place++)
        {
            var call = _optional.NextAt(place);
            if (call >= 0 && _window.Covers(call) && !_window.HasKind(_optional.KindAt(place))
                && IsNeeded(_optional.KindAt(place)) && TryLinearize(call, place))
                return true;
        }

        return false;
    }

    /// <summary>Checks whether any candidate may depend on an indeterminate call of a kind.</summary>
    private bool IsNeeded(int kind)
    {
        for (var call = _window.After(Window.Start); _parts is not null && call >= 0; call = _window.After(call))
        {
            if (_parts.MayNeed(State, _alphabet.Example(_alphabet.KindOf(call)), _alphabet.Example(kind)))
                return true;
        }

        return _parts is null;
    }

    private bool TryLinearize(int call, int place)
    {
        var kind = _alphabet.KindOf(call);
        var next = _states.Step(_state, kind);
        if (next == StateTable<TState>.Impossible)
            return false;
        if (_obligation != NoObligation && _states.Step(_obligation, kind) == next)
            return false;
        if (place >= 0 && next == _state)
            return false;
        var depth = _stack.Count;
        Linearize(call, place, isForced: false, next);
        LinearizeReads();
        Configurations++;
        if (_cache.Add(ConfigurationCode(_placed)) && _fewest.Add(ConfigurationCode(_certain)) && _lookahead?.CanPrune(_state, State) != true)
            return true;
        while (_stack.Count > depth)
            UndoLast();
        return false;
    }

    private UInt128 ConfigurationCode(UInt128 calls)
    {
        var code = calls ^ Fingerprint.OfState(_state);
        return _obligation == NoObligation ? code : code ^ Fingerprint.OfObligation(_obligation);
    }

    private void LinearizeReads()
    {
        for (var entry = _events.First; _events.IsBeginning(entry); entry = _events.Next(entry))
        {
            var kind = _alphabet.KindOf(entry);
            if (!_isReadOnly[kind] || _states.Step(_state, kind) == StateTable<TState>.Impossible)
                continue;
            Linearize(entry, place: -1, isForced: true, _state);
        }
    }

    private void Linearize(int call, int place, bool isForced, int next)
    {
        _stack.Add(new Frame(call, place, isForced, _state, _obligation, _placed));
        _placed ^= Fingerprint.OfCall(call);
        if (place >= 0)
        {
            _optional.Use(place);
            _obligation = _state;
        }
        else
        {
            _events.Lift(call);
            _certain ^= Fingerprint.OfCall(call);
            _certainPlaced++;
            _obligation = NoObligation;
        }

        _state = next;
    }

    /// <summary>Backtracks to the last choice point. Returns false if there is none.</summary>
    private bool Backtrack(out int tried)
    {
        Longest.Offer(_stack, _certainPlaced, _window.Stuck, _state);
        tried = Window.Start;
        while (_stack.Count > 0)
        {
            var frame = UndoLast();
            if (frame.IsForced)
                continue;
            tried = frame.Place >= 0 ? _events.CallCount + frame.Place : frame.Call;
            return true;
        }

        return false;
    }

    private Frame UndoLast()
    {
        var frame = _stack[^1];
        _stack.RemoveAt(_stack.Count - 1);
        Longest.CutBack(_stack.Count);
        if (frame.Place >= 0)
        {
            _optional.GiveBack(frame.Place);
        }
        else
        {
            _events.PutBack(frame.Call);
            _certain ^= Fingerprint.OfCall(frame.Call);
            _certainPlaced--;
        }

        (_state, _obligation, _placed) = (frame.State, frame.Obligation, frame.Calls);
        return frame;
    }
}
