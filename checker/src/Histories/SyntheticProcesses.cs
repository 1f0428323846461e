namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Assigns synthetic process ids to operations that lack one, matching completions to their invocations.
/// </summary>
internal sealed class SyntheticProcesses(HistoryNeeds needs)
{
    private readonly List<Operation> _open = [];

    /// <summary>The last synthetic process id. These are negative, to avoid real ids.</summary>
    private int _last;

    /// <exception cref="MalformedHistoryException">
    /// The model needs process ids, or a completion is ambiguous.
    /// </exception>
    public Operation Identify(Operation operation)
    {
        if (operation.Process != Operation.NoProcess)
            return operation;
        if (needs.Process)
            throw new MalformedHistoryException(operation.Index, "has no process, but this model needs one");
        if (operation.Type == OperationType.Invoke)
            return Open(operation);
        var candidates = _open.FindAll(open => CanComplete(open, operation));
        if (candidates.Count > 1 && needs.Time)
            throw new MalformedHistoryException(operation.Index, "has no process and matches several invocations");
        if (candidates.Count == 0)
            return operation with { Process = --_last };
        _open.Remove(candidates[0]);
        return operation with { Process = candidates[0].Process };
    }

    private Operation Open(Operation invocation)
    {
        var named = invocation with { Process = --_last };
        _open.Add(named);
        return named;
    }

    private static bool CanComplete(Operation invocation, Operation completion)
    {
        if (!string.Equals(invocation.Function, completion.Function, StringComparison.Ordinal) || !string.Equals(invocation.Key, completion.Key ?? invocation.Key, StringComparison.Ordinal))
            return false;
        try
        {
            CallResult.Of(invocation.Function, invocation.Value, completion.Value);
            return true;
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
