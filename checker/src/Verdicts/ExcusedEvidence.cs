using System.Globalization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>How much evidence of one kind a known issue excused, such as 14 of 9,120 reads.</summary>
/// <param name="Count">How many items it excused.</param>
/// <param name="Total">How many the run has.</param>
/// <param name="Unit">What they are, in the plural.</param>
public sealed record ExcusedEvidence(long Count, long Total, string Unit)
{
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Count:N0} of {Total:N0} {Unit}");
}
