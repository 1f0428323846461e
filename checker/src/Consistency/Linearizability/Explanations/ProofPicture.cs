using Elastickv.Jepsen.Checker.Consistency.Explanations;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Draws a proof as a timeline, with the violating operation in red and the others numbered in a valid order.
/// </summary>
internal static class ProofPicture
{
    private const string Hint = "time runs left to right, not to scale";
    private const string OrderHint = Hint + "; the numbers show a valid order without the red operation";

    public static string Draw(Proof proof)
    {
        var shown = ShownCalls.Of(proof).ToList();
        var calls = shown.ConvertAll(call => new TimelineCall(proof.Core.Full(call), $"{proof.Names.Index(call)} {proof.Names.Action(call)}")
        {
            IsGuilty = call == proof.Culprit,
            Place = Place(proof, call),
        });
        var reasons = proof.Reasons.Select(reason => reason with { From = shown.IndexOf(reason.From), To = shown.IndexOf(reason.To) });
        return new Timeline(calls).Draw(
            $"{proof.Core.Name}: {proof.Names.Of(proof.Culprit)} cannot be linearized",
            proof.Order is null ? Hint : OrderHint,
            [.. reasons],
            proof.Names.Legend.Select(entry => $"{entry.Letter} is {entry.Text}"));
    }

    private static int Place(Proof proof, int call)
    {
        for (var place = 0; place < (proof.Order?.Calls.Length ?? 0); place++)
        {
            if (ProofCalls.InCore(proof, proof.Order!.Calls[place]) == call)
                return place + 1;
        }

        return 0;
    }
}
