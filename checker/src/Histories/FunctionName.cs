namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>The operation names (<c>:f</c>) that Jepsen's workloads use.</summary>
internal static class FunctionName
{
    public const string Read = "read";
    public const string Write = "write";

    /// <summary>Compare and set; the value is the pair <c>[old new]</c>.</summary>
    public const string Cas = "cas";

    /// <summary>A transaction; the value is a list of steps such as <c>[append key value]</c> and <c>[r key value]</c>.</summary>
    public const string Txn = "txn";

    /// <summary>Inserts a row, or a comment.</summary>
    public const string Insert = "insert";

    /// <summary>Reads a register before its first write.</summary>
    public const string ReadInit = "read-init";

    /// <summary>Sends messages to a log, or one to a queue.</summary>
    public const string Send = "send";

    /// <summary>Polls messages of the logs that a consumer is assigned.</summary>
    public const string Poll = "poll";

    /// <summary>Sets the logs that a consumer polls from now on.</summary>
    public const string Assign = "assign";

    /// <summary>Subscribes a consumer to logs, leaving their assignment to the store.</summary>
    public const string Subscribe = "subscribe";

    public const string Get = "get";
    public const string Put = "put";
    public const string Append = "append";

    /// <summary>Adds an element to a set, or a number to a counter.</summary>
    public const string Add = "add";

    public const string Remove = "remove";

    /// <summary>Maelstrom's name for adding a message to the set that every node must eventually hold.</summary>
    public const string Broadcast = "broadcast";

    /// <summary>Adds 1 to a counter and returns the sum.</summary>
    public const string Incr = "incr";

    /// <summary>Requests a unique id.</summary>
    public const string Generate = "generate";

    /// <summary>Moves money between the accounts of a bank.</summary>
    public const string Transfer = "transfer";

    public const string Acquire = "acquire";

    public const string Release = "release";

    public const string Enqueue = "enqueue";
    public const string Dequeue = "dequeue";

    /// <summary>Returns a queue message without removing it.</summary>
    public const string Receive = "receive";

    /// <summary>Deletes a message that was received.</summary>
    public const string Delete = "delete";

    /// <summary>Dequeues all remaining elements and returns them as a list.</summary>
    public const string Drain = "drain";
}
