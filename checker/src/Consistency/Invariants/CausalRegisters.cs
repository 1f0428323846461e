using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Checks causal consistency of registers with unique writes: program order and reads-from must be acyclic, and no read
/// may return a value overwritten in its causal past (Bouajjani, Enea, Guerraoui and Hamza 2017). Jepsen's causal test
/// checks one process and key at a time; its first read, <c>read-init</c>, may see 0.
/// </summary>
internal sealed class CausalRegisters : IInvariant
{
    /// <summary>The maximum number of vector clock entries (calls times processes).</summary>
    private const long MaxClockEntries = 1L << 28;

    private readonly Dictionary<(string Key, OperationValue Value), int> _writers = [];
    private readonly Dictionary<int, int> _numberOfProcess = [];

    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var calls = Gather(table, observations);
        if (calls is null)
            return;
        observations.Reads = calls.Count(call => IsRead(call));
        var pasts = new CausalPasts(calls, [.. calls.Select(call => SourceOf(call) ?? -1)], _numberOfProcess);
        if (pasts.Cycle is { } cycle)
        {
            observations.Violation(HistoryKinds.CausalCycle,
                $"causal cycle: {CallText.Of(calls[cycle.Read])} saw the value of {CallText.Of(calls[cycle.Write])}, a "
                    + "write that causally depends on that read.",
                calls[cycle.Write], calls[cycle.Read]);
            return;
        }

        for (var read = 0; read < calls.Length; read++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (IsRead(calls[read]))
                Check(calls, read, pasts, observations);
        }
    }

    private Call[]? Gather(CallTable table, Observations observations)
    {
        var calls = new List<Call>();
        foreach (var call in table.Where(call => call.Outcome != OperationType.Fail))
        {
            if (call.Function is FunctionName.Write && !_writers.TryAdd((call.Key ?? "", call.Value), calls.Count))
            {
                observations.Inconclusive(HistoryKinds.WrittenTwice,
                    $"{CallText.Of(call)} writes a value that was written before, so reads cannot be traced to one "
                        + "write.");
                return null;
            }

            if (call.Function is not (FunctionName.Write or FunctionName.Read or FunctionName.ReadInit))
                observations.NotInModel(call, $"{CallText.Of(call)} is neither a read nor a write.");
            _numberOfProcess.TryAdd(call.Process, _numberOfProcess.Count);
            calls.Add(call);
        }

        if ((long)calls.Count * _numberOfProcess.Count <= MaxClockEntries)
            return [.. calls];
        observations.Inconclusive(EvidenceKinds.MemoryLimit,
            $"{calls.Count} operations of {_numberOfProcess.Count} processes are too many to check: check fewer keys "
                + "or a shorter period.");
        return null;
    }

    private void Check(Call[] calls, int read, CausalPasts pasts, Observations observations)
    {
        var source = SourceOf(calls[read]);
        if (source is null && !IsInitial(calls[read].Value))
        {
            observations.Violation(HistoryKinds.GarbageRead,
                $"{CallText.Of(calls[read])} saw a value that was never written.", calls[read]);
            return;
        }

        // Checking each process's last write suffices, because its earlier writes precede that one.
        foreach (var write in pasts.LastWrites(read))
        {
            if (write == source || (source is { } from && !pasts.Follows(write, from)))
                continue;
            var message = source is null
                ? $"{CallText.Of(calls[read])} saw no value, although it causally follows {CallText.Of(calls[write])}."
                : $"{CallText.Of(calls[read])} saw an overwritten value: it causally follows "
                    + $"{CallText.Of(calls[write])}, which replaced that value.";
            if (source is { } old)
                observations.Violation(HistoryKinds.CausalityViolation, message, calls[old], calls[write], calls[read]);
            else
                observations.Violation(HistoryKinds.CausalityViolation, message, calls[write], calls[read]);
            return;
        }
    }

    private int? SourceOf(in Call call) => IsRead(call) && _writers.TryGetValue((call.Key ?? "", call.Value), out var writer) ? writer : null;

    private static bool IsRead(in Call call) => call.IsOk && call.Function is FunctionName.Read or FunctionName.ReadInit;

    private static bool IsInitial(OperationValue value) => value.IsNil || value.Integer == 0;
}
