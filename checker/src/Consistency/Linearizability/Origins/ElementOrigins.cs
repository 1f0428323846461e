using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

/// <summary>Tracks the elements that were added, enqueued or sent, to detect reads of any others.</summary>
internal sealed class ElementOrigins : IOrigins
{
    private readonly HashSet<OperationValue> _elements = [];

    public void Add(in Call call)
    {
        if (call.Function is FunctionName.Add or FunctionName.Enqueue or FunctionName.Send)
            _elements.Add(call.Value);
    }

    public bool CanExplain(in Call call)
    {
        if (call.Function is FunctionName.Dequeue or FunctionName.Receive)
            return call.Value.IsNil || _elements.Contains(call.Value);
        if (call.Function is not (FunctionName.Read or FunctionName.Drain))
            return true;
        for (var i = 0; i < call.Value.Count; i++)
        {
            if (!_elements.Contains(call.Value[i]))
                return false;
        }

        return true;
    }
}
