using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Formats a proof as text: the claim, the operations, the reasons and a valid order of the other operations.
/// </summary>
internal sealed class ProofText(Proof proof)
{
    private readonly StringBuilder _text = new();

    public string Write()
    {
        WriteClaim();
        WriteCalls();
        WriteReasons();
        WriteOrder();
        foreach (var (letter, text) in proof.Names.Legend)
            Line($"{letter} is {text}");
        return _text.ToString();
    }

    private void WriteClaim()
    {
        var name = Capital(proof.Core.Name);
        if (proof.IsFirst)
        {
            Line($"{name} is not linearizable. The first {proof.CompletedBefore} of its {proof.Completed} completed operations have a valid order;");
            Line($"with {proof.Names.Of(proof.Culprit)}, no order explains the results. These operations prove it:");
        }
        else
        {
            Line($"{name} is not linearizable. After {proof.CompletedBefore} of {proof.Completed} completed operations, at the latest at");
            Line($"{proof.Names.Of(proof.Culprit)}, no order explains the results. These operations prove it:");
        }

        Line($"");
    }

    private void WriteCalls()
    {
        var shown = ShownCalls.Of(proof);
        var width = shown.Max(call => proof.Names.Action(call).Length);
        foreach (var call in shown)
        {
            var full = proof.Core.Full(call);
            var node = CallText.AtNode(full.Node);
            var mark = call == proof.Culprit ? '>' : ' ';
            Line($"  {mark} {proof.Names.Index(call),-6} {proof.Names.Action(call).PadRight(width)}  process {full.Process}{node}, {CallSpan.Of(full)}");
        }

        if (shown.Count < proof.Core.Count)
            Line($"    … and {proof.Core.Count - shown.Count} earlier operations");
        Line($"");
    }

    private void WriteReasons()
    {
        foreach (var reason in proof.Reasons)
            Line($"  - {reason.Text}");
        Line($"");
    }

    private void WriteOrder()
    {
        if (proof.Order is not { } order)
            return;
        var calls = ShownCalls.LastOf(order.Calls).Select(call => proof.Names.Of(ProofCalls.InCore(proof, call))).ToList();
        var more = order.Calls.Length > calls.Count ? "… " : "";
        var state = proof.Names.OfState(order.State);
        if (calls.Count == 0)
            Line($"No operation precedes it, and the value was {state}.");
        else
            Line($"Without it, this order is valid: {more}{string.Join(", ", calls)}; the value is then {state}.");
    }

    private static string Capital(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    private void Line(FormattableString text) => _text.AppendLine(text.ToString(CultureInfo.InvariantCulture));
}
