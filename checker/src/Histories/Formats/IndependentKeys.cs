namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// Unwraps the <c>[key value]</c> pairs of <c>jepsen.independent</c>. To detect them, it buffers operations until an
/// unambiguous invocation, such as <c>read [k nil]</c> or <c>read nil</c>. Without one, values are unwrapped only if
/// the compare-and-sets have keys.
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

    /// <summary>
    /// Checks whether there are buffered compare-and-sets and all have the keyed form <c>[k [old new]]</c>.
    /// </summary>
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

    /// <summary>
    /// Determines whether an operation's value is a <c>[key value]</c> pair. Returns null if that is ambiguous.
    /// </summary>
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
