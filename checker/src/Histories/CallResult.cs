namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Derives a successful call's value from its invocation and completion.</summary>
internal static class CallResult
{
    /// <summary>Returns the argument for write-like functions, and the result for others.</summary>
    /// <param name="asked">The value of the invocation.</param>
    /// <param name="answered">The value of the completion.</param>
    /// <exception cref="FormatException">The completion does not match the invocation.</exception>
    public static OperationValue Of(string function, OperationValue asked, OperationValue answered)
    {
        if (IsCommand(function))
        {
            return answered.IsNil || answered == asked || asked.IsNil
                ? (asked.IsNil ? answered : asked)
                : throw new FormatException($"a {function} of {CallText.OfValue(asked)} completes with {CallText.OfValue(answered)}");
        }

        if (answered.Count >= 0 && asked.Count >= 0 && !HasSameSteps(asked, answered))
            throw new FormatException(
                $"the completion of a {function} has different keys or steps than its invocation");
        return answered;
    }

    /// <summary>Checks whether a function takes an argument and returns only an acknowledgement.</summary>
    public static bool IsCommand(string function) =>
        function is FunctionName.Write or FunctionName.Cas or FunctionName.Put or FunctionName.Append
        or FunctionName.Add or FunctionName.Remove or FunctionName.Enqueue or FunctionName.Delete or FunctionName.Transfer
        or FunctionName.Broadcast;

    /// <summary>Whether two lists of steps such as <c>[r k v]</c> or <c>[k v]</c> differ in nothing but the last value of a step.</summary>
    private static bool HasSameSteps(OperationValue asked, OperationValue answered)
    {
        if (asked.Count != answered.Count)
            return asked.Count == 0;
        for (var i = 0; i < asked.Count; i++)
        {
            var (one, other) = (asked[i], answered[i]);
            for (var part = 0; part < Math.Min(one.Count, other.Count) - 1; part++)
            {
                if (one[part] != other[part])
                    return false;
            }
        }

        return true;
    }
}
