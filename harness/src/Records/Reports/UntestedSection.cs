using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the items that a run did not test, with reasons.</summary>
internal static class UntestedSection
{
    public static IEnumerable<string> Lines(RunVerdict verdict) =>
        InOrder(verdict).Select(untested => $"{Word(untested.Reason),-21} {untested.Name}: {untested.Why.ReplaceLineEndings(" ")}");

    internal static IEnumerable<Untested> InOrder(RunVerdict verdict) => verdict.NotTested.OrderBy(untested => untested.Reason);

    internal static string Word(UntestedReason reason) => reason switch
    {
        UntestedReason.NotReached => "did not happen",
        UntestedReason.Unsupported => "not in this build",
        UntestedReason.Unavailable => "not possible here",
        UntestedReason.Avoided => "would hit a known bug",
        UntestedReason.Quarantined => "hidden by a known bug",
        UntestedReason.LeftOut => "left out on purpose",
        UntestedReason.UnknownFormat => "unknown format",
        _ => "nothing to check",
    };
}
