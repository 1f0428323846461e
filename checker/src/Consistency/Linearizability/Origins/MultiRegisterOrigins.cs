using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

/// <summary>Tracks the values written to each of several registers, to detect reads of any others.</summary>
internal sealed class MultiRegisterOrigins(OperationValue initial, bool nilIsUnknown) : IOrigins
{
    private readonly HashSet<(OperationValue Key, OperationValue Value)> _written = [];

    public void Add(in Call call)
    {
        for (var i = 0; i < call.Value.Count; i++)
        {
            if (RegisterStep.Of(call, i) is { IsWrite: true } step)
                _written.Add((step.Key, step.Value));
        }
    }

    public bool CanExplain(in Call call)
    {
        for (var i = 0; i < call.Value.Count; i++)
        {
            var step = RegisterStep.Of(call, i);
            var isKnown = step.IsWrite || step.Value == initial || (nilIsUnknown && step.Value.IsNil) || _written.Contains((step.Key, step.Value));
            if (!isKnown)
                return false;
        }

        return true;
    }
}
