namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The reply to an admin call that had to be refused (<see cref="RunEventKind.ForbiddenCall"/>).</summary>
[EventType("admin-replied")]
internal sealed record AdminReplied(AdminResult Result) : EventData
{
    /// <summary>The name of the gRPC status of a refusal, such as <c>FailedPrecondition</c>.</summary>
    public string? Status { get; init; }

    public string? Message { get; init; }

    /// <summary>True if the call was accepted, but was seen not to have the effect that makes it unsafe.</summary>
    public bool? IsHarmless { get; init; }

    public override string Describe() => Result switch
    {
        AdminResult.Accepted => AdminAnswer.Accepted,
        AdminResult.Refused => $"{AdminAnswer.Refused}{Status}: {Message}",
        _ => $"{AdminAnswer.Silent}{Message}",
    };
}
