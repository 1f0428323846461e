using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>Shows the calls that prove a violation, in words and as a picture.</summary>
internal static class ViolationExplanation
{
    private const int MostCalls = 14;

    /// <param name="proof">The calls that prove the violation, ending with the one that exposes it.</param>
    public static Explanation Of(Finding violation, IReadOnlyList<Call> proof)
    {
        var calls = proof.DistinctBy(call => call.InvokeIndex).TakeLast(MostCalls).OrderBy(call => call.Start).ToList();
        var guilty = proof[^1].InvokeIndex;
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"These operations prove it ({violation.Kind}):\n\n");
        var width = calls.Max(call => Action(call).Length);
        foreach (var call in calls)
        {
            var node = CallText.AtNode(call.Node);
            var mark = call.InvokeIndex == guilty ? '>' : ' ';
            text.Append(CultureInfo.InvariantCulture, $"  {mark} {$"#{call.Index}",-6} {Action(call).PadRight(width)}  process {call.Process}{node}, {CallSpan.Of(call)}\n");
        }

        var shown = calls.ConvertAll(call => new TimelineCall(call, string.Create(CultureInfo.InvariantCulture, $"#{call.Index} {Action(call)}")) { IsGuilty = call.InvokeIndex == guilty });
        return new Explanation(text.ToString(), new Timeline(shown).Draw(violation.Kind,
            "time runs left to right, not to scale", [new Reason(violation.Message)]));
    }

    private static string Action(in Call call) => call.Value.IsNil && !call.IsRead ? call.Function : $"{call.Function} {CallText.OfValue(call.Value)}";
}
