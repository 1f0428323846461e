using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Classifies requests by their function and key pattern.</summary>
internal static class RequestKind
{
    /// <summary>
    /// Returns an operation's function and key pattern, such as <c>read r*</c> for a read of <c>r12</c>. A transaction
    /// is classified by its first step.
    /// </summary>
    public static string Of(Operation operation)
    {
        var key = operation.Key
            ?? (operation.Value is { Count: > 0 } steps && steps[0] is { Count: > 1 } step
                ? $"{step[0].Text} {step[1]}"
                : "");
        key = KeyEndings.Remove(key);
        var shape = key.Where((letter, at) => !char.IsAsciiDigit(letter) || at == 0 || !char.IsAsciiDigit(key[at - 1]))
            .Select(letter => char.IsAsciiDigit(letter) ? '*' : letter);
        return $"{operation.Function} {string.Concat(shape)}".TrimEnd();
    }

    /// <summary>The invocation of a completion, or the completion itself if the history lacks it.</summary>
    public static Operation FindInvocation(History history, Operation completion)
    {
        for (var at = (int)Math.Min(completion.Index, history.Count) - 1; at >= 0; at--)
        {
            if (history[at].Process == completion.Process)
                return history[at];
        }

        return completion;
    }
}
