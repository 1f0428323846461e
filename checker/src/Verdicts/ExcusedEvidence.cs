using System.Globalization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// The amount of one kind of evidence that was discounted because of a known issue, such as 14 of 9,120 reads.
/// </summary>
/// <param name="Unit">A plural noun, such as <c>reads</c>.</param>
internal sealed record ExcusedEvidence(long Count, long Total, string Unit)
{
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Count:N0} of {Total:N0} {Unit}");
}
