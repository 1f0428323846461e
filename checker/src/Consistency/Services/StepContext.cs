using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>
/// The inputs for evaluating one request against the model, including which known deviations from AWS are enabled. If
/// the evaluation asks about a disabled deviation, it is repeated with that deviation enabled.
/// </summary>
/// <param name="now">What the server's clock may show.</param>
/// <param name="isAnswered">Whether there is a reply to match.</param>
/// <param name="chosen">The enabled deviations.</param>
internal sealed class StepContext(TimeRange now, bool isAnswered, params IReadOnlyList<Deviation> chosen)
{
    public TimeRange Now => now;

    public bool IsAnswered => isAnswered;

    /// <summary>The disabled deviations from AWS behavior that could apply to this request.</summary>
    public List<Deviation> Declined { get; } = [];

    /// <summary>Returns the reply to match, or null if the call is indeterminate.</summary>
    public JsonObject? Seen(JsonObject? reply) => isAnswered ? reply : null;

    /// <summary>
    /// Checks whether a known deviation from AWS is enabled, and queues a disabled one for a later evaluation. Call
    /// this only where the deviation applies.
    /// </summary>
    public bool IsEnabled(Deviation deviation)
    {
        if (chosen.Contains(deviation))
            return true;
        if (!Declined.Contains(deviation))
            Declined.Add(deviation);
        return false;
    }
}
