namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Gives each operation that names no process one of its own, and finds the invocation of each completion among them.</summary>
internal sealed class NamelessCalls(HistoryNeeds needs)
{
    private readonly List<Operation> _open = [];

    /// <summary>Real processes are numbered from 0 on.</summary>
    private int _last;

    /// <exception cref="MalformedHistoryException">The process counts, or nobody can tell what is completed.</exception>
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
