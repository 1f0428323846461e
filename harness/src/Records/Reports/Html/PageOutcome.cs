using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A run's outcome as serialized for <c>causes.js</c>, used by the HTML report and by <c>serve</c>.</summary>
internal sealed class PageOutcome(RunOverview overview, Func<Cause, PageCause> describe)
{
    /// <summary>The final verdict, which determines the exit code.</summary>
    public string Verdict => VerdictName.Of(overview.Outcome.Verdict);

    public int ExitCode => overview.Outcome.ExitCode;

    public string Heading => overview.Heading;

    public string Conclusion => overview.Conclusion;

    public int Violations => overview.Violations;

    public IEnumerable<PageCause> NewCauses => overview.Outcome.NewCauses.Select(describe);

    public IEnumerable<PageCause> KnownCauses => overview.Outcome.KnownCauses.Select(describe);

    public IEnumerable<PageCause> Hints => overview.Hints.Select(describe);

    public IEnumerable<UnknownReason> Reasons => overview.Reasons;
}
