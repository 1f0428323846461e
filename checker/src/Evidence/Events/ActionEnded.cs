using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A scenario's admin call or program ended. The event's name is the id of its step.</summary>
/// <param name="IsDone">Whether it ended as its step allows.</param>
/// <param name="Outcome">Its reply, exit code or error, for people.</param>
[EventType("action-ended")]
internal sealed record ActionEnded(bool IsDone, string Outcome) : EventData
{
    /// <summary>Whether it got no result in time, which a busy machine can cause.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLate { get; init; }

    public override string Describe() => $"{(IsDone ? "done" : "failed")}: {Outcome}";
}
