using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>
/// Describes a stale register read in one sentence with nodes and times. Kept apart from the finding's message, which
/// known-issue patterns match.
/// </summary>
/// <param name="Newer">A call that wrote or read another value, and completed before the read began.</param>
internal sealed record StaleReadProof(ProvingCall Read, ProvingCall Newer)
{
    private const int MaxValue = 200;

    /// <summary>
    /// Identifies a finding's stale read and the newer value that it missed. Returns null for other kinds of finding,
    /// or if no single read is at fault.
    /// </summary>
    public static StaleReadProof? Find(History history, Finding finding)
    {
        if (finding.Kind != HistoryKinds.StaleRead)
            return null;
        var calls = ProvingCall.All(history, finding);
        if (!calls.TrueForAll(call => call.Invocation.Function is "read" or "write"))
            return null;
        var proofs =
            from read in calls
            where IsRead(read) && read.IsOk
            from newer in calls
            where newer.Value != read.Value && newer.Precedes(read) && CameFirst(read.Value, newer.Value)
            // Of two reads that contradict each other, prefer the one whose value was there, went and came back.
            orderby calls.Exists(old => old.Value == read.Value && old.Precedes(newer)) descending,
                read.Node == finding.Node descending
            select new StaleReadProof(read, newer);
        return proofs.FirstOrDefault();

        bool CameFirst(OperationValue old, OperationValue newer) => old.IsNil || calls.Exists(before =>
            before.Value == old && calls.Exists(after => after.Value == newer && before.Precedes(after)));
    }

    public static Cause AddTo(Cause cause, History history) =>
        cause with { Proof = Find(history, cause.First)?.ToString() };

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Read.Node} returned {Format(Read)} to a read of {Read.Invocation.Key} "
        + $"sent at {Read.Invocation.Time / 1e9:0.000} s, "
        + $"after the newer value {Format(Newer)} was {(IsRead(Newer) ? "returned" : "acknowledged")} "
        + $"by {Newer.Node} at {Newer.Completion!.Time / 1e9:0.000} s.");

    private static bool IsRead(ProvingCall call) => call.Invocation.Function == "read";

    private static string Format(ProvingCall call) => TextLayout.Shorten($"{call.Value}", MaxValue);
}
