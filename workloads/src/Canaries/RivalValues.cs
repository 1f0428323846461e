using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Canaries;

/// <summary>Gives the copy of an operation its own canaries, so that every value has one writer.</summary>
internal static class RivalValues
{
    /// <summary>
    /// Replaces the original operation's canaries with new ones for its copy. Other canaries are kept, since conditions
    /// may refer to them.
    /// </summary>
    /// <param name="value">The argument of the original. A canary may be part of a longer text.</param>
    /// <param name="original">The index of the original.</param>
    /// <param name="slot">The place of the copy.</param>
    public static OperationValue Replace(CanaryCodec codec, OperationValue value, long original, OperationSlot slot)
    {
        if (value.Items is { } items)
            return OperationValue.Of([.. items.Select(item => Replace(codec, item, original, slot))]);
        if (value.Text is not { } text)
            return value;
        for (var at = Find(0); at >= 0 && at + CanaryCodec.TextLength <= text.Length; at = Find(at + 1))
        {
            var canary = text.Substring(at, CanaryCodec.TextLength);
            if (codec.Decode(canary) is not { } content || content.Operation != original)
                continue;
            var own = content with { Operation = slot.Index, Process = slot.Process, Phase = (byte)slot.Phase };
            text = text.Replace(canary, codec.Encode(own), StringComparison.Ordinal);
        }

        return OperationValue.Of(text);

        int Find(int from) => text.IndexOf(CanaryCodec.Prefix, from, StringComparison.Ordinal);
    }
}
