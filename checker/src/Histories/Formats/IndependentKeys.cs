namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// Takes the key out of values that are Jepsen's <c>[key value]</c>, as its independent tests write them. Whether they are is asked of the first
/// invocation that cannot be meant otherwise: <c>read [k nil]</c> has a key, <c>read nil</c> has none. Until then operations wait; a history without such an invocation
/// has no reads, and is left as it is unless its compare-and-sets have keys.
/// </summary>
internal sealed class IndependentKeys(Independence independence)
{
    private readonly List<Operation> _waiting = [];
    private bool? _isIndependent = independence switch
    {
        Independence.Yes => true,
        Independence.No => false,
        _ => null,
    };

    public IEnumerable<Operation> Unwrap(IEnumerable<Operation> operations)
    {
        foreach (var operation in operations)
        {
            if (_isIndependent is null && !TryDecide(operation))
                continue;
            foreach (var earlier in _waiting)
                yield return Unwrap(earlier);
            _waiting.Clear();
            yield return Unwrap(operation);
        }

        _isIndependent = HasKeyedCas();
        foreach (var operation in _waiting)
            yield return Unwrap(operation);
    }

    /// <summary>Without reads, <c>cas [k [old new]]</c> throughout is the sign of keys.</summary>
    private bool HasKeyedCas()
    {
        var values = _waiting.Where(one => one is { Type: OperationType.Invoke, Function: FunctionName.Cas })
            .Select(one => one.Value)
            .ToList();
        return values.Count > 0 && values.TrueForAll(value => !value[0].IsListOrNil && value[1].Count == 2);
    }

    private bool TryDecide(Operation operation)
    {
        _isIndependent = IsIndependent(operation);
        if (_isIndependent is null)
            _waiting.Add(operation);
        return _isIndependent is not null;
    }

    private Operation Unwrap(Operation operation)
    {
        if (_isIndependent != true || operation.Key is not null || operation.Value.Count != 2)
            return operation;
        return operation with { Key = KeyText.Of(operation.Value[0]), Value = operation.Value[1] };
    }

    /// <summary>Null where it can be meant both ways.</summary>
    private static bool? IsIndependent(Operation operation)
    {
        if (operation.Key is not null)
            return false;
        if (operation.Type != OperationType.Invoke)
            return null;
        var value = operation.Value;
        if (value.Count != 2)
            return false;
        return operation.Function switch
        {
            FunctionName.Txn => value[0].Count < 0,
            FunctionName.Write or FunctionName.Cas or FunctionName.Add or FunctionName.Remove or FunctionName.Enqueue or FunctionName.Put or FunctionName.Append => null,
            _ => value[1].IsNil ? true : null,
        };
    }
}
