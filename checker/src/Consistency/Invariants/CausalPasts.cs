using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>The causal past of each call, stored as a vector clock.</summary>
internal sealed class CausalPasts
{
    private readonly Call[] _calls;
    private readonly int[] _process;
    private readonly int[] _place;
    private readonly int[][] _clocks;

    /// <summary>The writes of each process to each key, in program order.</summary>
    private readonly Dictionary<(int Process, string Key), List<(int Place, int Call)>> _writes = [];

    /// <param name="calls">The calls in invocation order.</param>
    /// <param name="sources">For each call, the write that it read; -1 for none.</param>
    /// <param name="numberOfProcess">Numbers the processes from 0 on.</param>
    public CausalPasts(Call[] calls, int[] sources, Dictionary<int, int> numberOfProcess)
    {
        _calls = calls;
        _process = [.. calls.Select(call => numberOfProcess[call.Process])];
        _place = new int[calls.Length];
        _clocks = new int[calls.Length][];
        var before = PlaceAll(numberOfProcess.Count);
        for (var call = 0; call < calls.Length && Cycle is null; call++)
            ComputeClocks(call, before, sources, numberOfProcess.Count);
    }

    /// <summary>A read and its source write, if that write causally depends on the read; otherwise null.</summary>
    public (int Write, int Read)? Cycle { get; private set; }

    /// <summary>Checks whether <c>later</c> causally depends on <c>earlier</c>.</summary>
    public bool Follows(int later, int earlier) => later != earlier && _clocks[later][_process[earlier]] >= _place[earlier];

    /// <summary>Returns each process's last write to the read's key within the read's causal past.</summary>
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

    /// <summary>Numbers each process's calls from 1. Returns each call's predecessor in its process, or -1.</summary>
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

    /// <summary>
    /// Computes the vector clocks of a call and its causal predecessors, depth first. Stops at a cycle.
    /// </summary>
    private void ComputeClocks(int root, int[] before, int[] sources, int processes)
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
                // Every cycle contains a read: find this process's nearest read whose source has no clock yet.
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
