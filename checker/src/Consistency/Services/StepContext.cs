using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>One run of a step. The step is run again for each deviation that it asks about.</summary>
/// <param name="now">What the server's clock may show.</param>
/// <param name="isAnswered">Whether the reply must fit.</param>
/// <param name="chosen">The deviations that this run follows.</param>
internal sealed class StepContext(TimeRange now, bool isAnswered, params IReadOnlyList<Deviation> chosen)
{
    public TimeRange Now => now;

    public bool IsAnswered => isAnswered;

    /// <summary>The deviations that would have applied and were not chosen.</summary>
    public List<Deviation> Declined { get; } = [];

    /// <summary>The reply, if it must fit.</summary>
    public JsonObject? Seen(JsonObject? reply) => isAnswered ? reply : null;

    /// <summary>Whether this run follows a deviation. Ask only where its trigger is met.</summary>
    public bool Follows(Deviation deviation)
    {
        if (chosen.Contains(deviation))
            return true;
        if (!Declined.Contains(deviation))
            Declined.Add(deviation);
        return false;
    }
}
