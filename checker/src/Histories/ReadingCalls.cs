namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Classifies operations by whether they are read-only and whether they observe state.</summary>
internal static class ReadingCalls
{
    /// <param name="value">Used to inspect a transaction's steps.</param>
    public static bool OnlyReads(string function, OperationValue value) => function switch
    {
        FunctionName.Read or FunctionName.Get => true,
        FunctionName.Txn => value.Count > 0 && Enumerable.Range(0, value.Count).All(step => IsRead(value[step])),
        _ => false,
    };

    /// <summary>Checks whether a completed operation's result reveals anything about the state.</summary>
    /// <inheritdoc cref="OnlyReads"/>
    public static bool Shows(string function, OperationValue value) => function switch
    {
        FunctionName.Dequeue or FunctionName.Receive or FunctionName.Drain or FunctionName.Incr => true,
        FunctionName.Txn => Enumerable.Range(0, Math.Max(0, value.Count)).Any(step => IsRead(value[step])),
        _ => OnlyReads(function, value),
    };

    /// <summary>Whether a step of a transaction is a read: <c>[r k v]</c> or <c>[read k v]</c>.</summary>
    public static bool IsRead(OperationValue step) => step.Count > 0 && step[0].Text is "r" or "read";
}
