namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A kind of request was in flight at two crashes of a node, and clients no longer send it.</summary>
/// <param name="Command">The name of the request, such as <c>SCAN</c>.</param>
[EventType("request-dropped")]
internal sealed record RequestDropped(string Command) : EventData
{
    public const string Note = "request-dropped";

    public override string Describe() => $"{Command} crashed a node twice and is no longer sent";
}
