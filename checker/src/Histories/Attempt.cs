using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>An invocation with its completion and the request that it sent.</summary>
internal sealed record Attempt(Operation Invocation, Operation Completion, ClientRequest Request)
{
    public string? Node => Invocation.Node;

    public string Command => Request.Commands[0];

    /// <summary>The time from invocation to completion, in nanoseconds.</summary>
    public long Latency => Completion.Time - Invocation.Time;

    /// <summary>The number of requests answered before a sequence failed; 0 for other operations.</summary>
    private int AnsweredSteps => HasFailed && Invocation.Function == "sequence" && Completion.Value != Invocation.Value
        ? Math.Max(0, Completion.Value.Count - 1)
        : 0;

    /// <summary>
    /// The command at which a multi-request operation failed; null unless an earlier command was answered.
    /// </summary>
    public string? FailedStep =>
        AnsweredSteps > 0 && Completion.Value[AnsweredSteps].Items is [var command, ..] ? command.Text : null;

    public bool IsOk => Completion.Type == OperationType.Ok;

    /// <summary>
    /// Whether the request ended in an error other than a false condition, such as a compare-and-set mismatch.
    /// </summary>
    public bool HasFailed => !IsOk && Completion.Failure is not (null or Failure.Declined);

    /// <summary>
    /// Whether this operation proves that the cluster committed a write. Deletions do not count, since deleting a
    /// missing key needs no commit.
    /// </summary>
    public bool HasCommitted => IsOk && Request.Writes && Invocation.Function switch
    {
        FunctionName.Write or FunctionName.Put => !Invocation.Value.IsNil,
        FunctionName.Txn or FunctionName.Append or FunctionName.Incr or FunctionName.Enqueue or FunctionName.Transfer =>
            true,
        _ => false,
    };

    /// <summary>
    /// Whether this operation stored data. Extends <c>HasCommitted</c> to single API requests whose reply shows a
    /// write.
    /// </summary>
    public bool HasStored => HasCommitted
        || (IsOk && Completion.Value is { Count: 1 } steps && steps[0] is { Count: > 1 } step
            && ShowsWrite(step[0].Text, step[step.Count - 1]));

    /// <summary>The key of the operation, or of its first step.</summary>
    public string? Key =>
        Invocation.Key ?? (Invocation.Value is { Count: > 0 } steps && steps[0].Count > 1 ? steps[0][1].Text : null);

    /// <summary>Returns the completed operations of a history, in the order of their completions.</summary>
    public static List<Attempt> Pair(History history, Func<Operation, ClientRequest> requestOf)
    {
        var open = new Dictionary<int, Operation>();
        var attempts = new List<Attempt>(history.Count / 2);
        foreach (var operation in history)
        {
            if (operation.Type == OperationType.Invoke)
                open[operation.Process] = operation;
            else if (open.Remove(operation.Process, out var invocation))
                attempts.Add(new Attempt(invocation, operation, requestOf(invocation)));
        }

        return attempts;
    }

    /// <summary>Checks whether the request used one of the commands. An empty list matches every request.</summary>
    public bool Sends(ImmutableArray<string> commands) => commands.IsEmpty || Request.Commands.Any(commands.Contains);

    /// <summary>Checks whether the operation accesses or mentions the key.</summary>
    public bool MentionsKey(string key) => Key == key || Request.ImpliedKeys.Contains(key) || Holds(Invocation.Value, key);

    private static bool Holds(OperationValue value, string key) =>
        value.Text == key || value.Items?.Any(item => Holds(item, key)) == true;

    private static bool ShowsWrite(string? command, OperationValue reply) => command switch
    {
        "INCR" or "LPUSH" or "RPUSH" => reply.Integer is not null,
        "SET" or "SETEX" => reply.Text == "OK",
        "PutItem" or "UpdateItem" or "PutObject" =>
            reply.Text?.StartsWith("{\"Error\"", StringComparison.Ordinal) == false,
        "ReceiveMessage" => reply.Text?.Contains("\"Body\"", StringComparison.Ordinal) == true,
        _ => false,
    };
}
