namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

/// <summary>
/// Calls of the service models in the notation of <see cref="CallScript"/>. JSON is written with ' for ".
/// </summary>
internal static class ServiceCalls
{
    public static string Call(string function, string operation, string request, string reply = "{}") =>
        $"{function} [[{Quote(operation)} {Quote(request)} nil]] -> "
        + $"[[{Quote(operation)} {Quote(request)} {Quote(reply)}]]";

    /// <summary>Writes a number to an item or object, or sends it to a queue.</summary>
    public static string Write(string model, string key, int number) => model switch
    {
        "dynamodb" => Call("request", "PutItem", $"{{'TableName':'t','Item':{Item(key, number)}}}"),
        "s3" => Call("request", "PutObject", $"{{'Key':'{key}','Body':'{number}'}}"),
        _ => Call("request", "SendMessage", $"{{'QueueUrl':'{key}','MessageBody':'{number}','MessageGroupId':'g'}}"),
    };

    /// <summary>A read that is right after these writes.</summary>
    public static string Read(string model, string key, IReadOnlyList<int> written) => model switch
    {
        "dynamodb" => Call(
            "read",
            "GetItem",
            $"{{'TableName':'t','Key':{{'pk':{{'S':'{key}'}}}}}}",
            written is [.., var last] ? $"{{'Item':{Item(key, last)}}}" : "{}"),
        "s3" => Call(
            "read",
            "GetObject",
            $"{{'Key':'{key}'}}",
            written is [.., var body] ? $"{{'Body':'{body}'}}" : "{'Error':'NoSuchKey'}"),
        _ => Call(
            "read",
            "GetQueueAttributes",
            $"{{'QueueUrl':'{key}'}}",
            $"{{'Attributes':{{'ApproximateNumberOfMessages':'{written.Count}',"
            + "'ApproximateNumberOfMessagesNotVisible':'0'}}"),
    };

    /// <summary>A write and a read that misses it, each as its function and its two values.</summary>
    public static string[] LostWrite(string model) =>
    [
        .. new[] { Write(model, "k", 1), Read(model, "k", []) }
            .Select(call => call.Replace(" -> ", " ", StringComparison.Ordinal)),
    ];

    private static string Item(string key, int number) => $"{{'pk':{{'S':'{key}'}},'n':{{'N':'{number}'}}}}";

    private static string Quote(string json) => $"\"{json.Replace("'", "\\\"", StringComparison.Ordinal)}\"";
}
