using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>Extracts the canary values written in a history, with their acknowledgements.</summary>
/// <param name="owner">Maps an operation to its workload, or null.</param>
internal sealed class CanaryList(CanaryCodec codec, Func<Operation, MixPart?> owner)
{
    private readonly Dictionary<int, List<int>> _open = [];
    private readonly List<Canary> _canaries = [];

    public ImmutableArray<Canary> Of(History history)
    {
        foreach (var operation in history)
        {
            if (operation.Type == OperationType.Invoke)
                Begin(operation);
            else if (_open.Remove(operation.Process, out var written) && operation.Type == OperationType.Ok)
                written.ForEach(canary => _canaries[canary] = _canaries[canary] with { Acked = true, Acknowledgement = operation.Index });
        }

        return [.. _canaries];
    }

    private void Begin(Operation operation)
    {
        _open.Remove(operation.Process);
        if (owner(operation) is not { } part)
            return;
        var written = part.Workload.Written(operation.Key, operation.Function, operation.Value)
            .Where(one => one.Key is not null)
            .SelectMany(one => Find(part, operation, one.Key!, one.Value))
            .ToList();
        if (written.Count == 0)
            return;
        _open[operation.Process] = [.. Enumerable.Range(_canaries.Count, written.Count)];
        _canaries.AddRange(written);
    }

    private IEnumerable<Canary> Find(MixPart part, Operation operation, string key, OperationValue value)
    {
        if (value.Text is not { } text || codec.Decode(text) is not { } content || content.Phase >= RolloutPhase.InOrder.Length)
            return [];
        return [new Canary(RolloutPhase.InOrder[content.Phase], key, CanaryCodec.OnDisk(text), Acked: false) { Operation = operation.Index, Type = part.Kind.Stores }];
    }
}
