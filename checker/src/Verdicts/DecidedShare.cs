namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// Counts a workload's reads or writes by whether they were checked, failed, covered by a known issue or skipped.
/// </summary>
/// <param name="Access"><c>reads</c> or <c>writes</c>.</param>
/// <param name="Decided">Answered and checked.</param>
/// <param name="Failed">Refused or not answered.</param>
/// <param name="Excused">A known issue explains the failure.</param>
/// <param name="Skipped">Answered, but its checker could not trust the clocks.</param>
internal sealed record DecidedShare(string Workload, string Access, long Decided, long Failed, long Excused, long Skipped)
{
    /// <summary>The name under which a checker counts the reads that it skipped.</summary>
    public const string SkippedReads = "skipped-reads";

    internal long Sent => Decided + Failed + Excused + Skipped;

    internal long Percent => Sent == 0 ? 0 : Decided * 100 / Sent;

    public DecidedShare Add(DecidedShare other) => new(
        Workload, Access, Decided + other.Decided, Failed + other.Failed, Excused + other.Excused,
        Skipped + other.Skipped);

    public override string ToString() => FormattableString.Invariant($"{Percent} % of {Sent:N0} {Access}");
}
