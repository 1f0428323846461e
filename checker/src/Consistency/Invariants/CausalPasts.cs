using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>What each call follows from: of each process a beginning of what it did, kept as a vector clock.</summary>
internal sealed class CausalPasts
{
    private readonly Call[] _calls;
    private readonly int[] _process;
    private readonly int[] _place;
    private readonly int[][] _clocks;

    /// <summary>For each process and key its writes, by place.</summary>
    private readonly Dictionary<(int Process, string Key), List<(int Place, int Call)>> _writes = [];

    /// <param name="calls">In the order of their invocations, so that those of a process are in its order.</param>
    /// <param name="sources">The write that each read; -1 for none.</param>
    /// <param name="numberOfProcess">Numbers the processes from 0 on.</param>
    public CausalPasts(Call[] calls, int[] sources, Dictionary<int, int> numberOfProcess)
    {
        _calls = calls;
        _process = [.. calls.Select(call => numberOfProcess[call.Process])];
        _place = new int[calls.Length];
        _clocks = new int[calls.Length][];
        var before = PlaceAll(numberOfProcess.Count);
        for (var call = 0; call < calls.Length && Cycle is null; call++)
            Follow(call, before, sources, numberOfProcess.Count);
    }

    /// <summary>A read that its own source follows from, if there is one.</summary>
    public (int Write, int Read)? Cycle { get; private set; }

    /// <summary>Whether one call follows from another.</summary>
    public bool Follows(int later, int earlier) => later != earlier && _clocks[later][_process[earlier]] >= _place[earlier];

    /// <summary>Of each process the last write to a read's key that the read follows from.</summary>
    public IEnumerable<int> LastWrites(int read)
    {
        for (var process = 0; process < _clocks[read].Length; process++)
        {
            if (!_writes.TryGetValue((process, _calls[read].Key ?? ""), out var writes))
                continue;
            var last = writes.FindLastIndex(write => write.Place <= _clocks[read][process]);
            if (last >= 0)
                yield return writes[last].Call;
        }
    }

    /// <summary>Numbers the calls of each process from 1 on. Returns the call of the same process before each, or -1.</summary>
    private int[] PlaceAll(int processes)
    {
        var last = Enumerable.Repeat(-1, processes).ToArray();
        var before = new int[_calls.Length];
        for (var call = 0; call < _calls.Length; call++)
        {
            before[call] = last[_process[call]];
            _place[call] = before[call] < 0 ? 1 : _place[before[call]] + 1;
            last[_process[call]] = call;
            if (_calls[call].Function is not FunctionName.Write)
                continue;
            var place = (_process[call], _calls[call].Key ?? "");
            if (!_writes.TryGetValue(place, out var writes))
                _writes.Add(place, writes = []);
            writes.Add((_place[call], call));
        }

        return before;
    }

    /// <summary>Finds the clock of a call, after those of the calls that it follows from directly.</summary>
    private void Follow(int root, int[] before, int[] sources, int processes)
    {
        var (open, entered) = (new Stack<int>([root]), new HashSet<int>());
        while (Cycle is null && open.TryPeek(out var call))
        {
            if (_clocks[call] is not null)
            {
                open.Pop();
                continue;
            }

            var missing = new[] { before[call], sources[call] }.Where(other => other >= 0 && _clocks[other] is null).ToArray();
            if (missing.Length > 0 && !entered.Add(call))
            {
                // Only a read of something that follows from it leads back: the nearest of this process whose source is still open.
                while (sources[call] < 0 || _clocks[sources[call]] is not null)
                    call = before[call];
                Cycle = (sources[call], call);
                return;
            }

            foreach (var other in missing)
                open.Push(other);
            if (missing.Length == 0)
                _clocks[call] = ClockOf(call, before[call], sources[call], processes);
        }
    }

    private int[] ClockOf(int call, int before, int source, int processes)
    {
        var clock = before < 0 ? new int[processes] : (int[])_clocks[before].Clone();
        for (var process = 0; source >= 0 && process < processes; process++)
            clock[process] = Math.Max(clock[process], _clocks[source][process]);
        clock[_process[call]] = _place[call];
        return clock;
    }
}
