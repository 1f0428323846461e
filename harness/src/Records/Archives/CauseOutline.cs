using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>A short summary of a failure cause, as stored in the archive.</summary>
/// <param name="Mechanism">The stable name of the failure mode.</param>
/// <param name="What">A phrase that describes the failure mode.</param>
/// <param name="Findings">How many findings it explains.</param>
internal sealed record CauseOutline(string Mechanism, string What, int Findings)
{
    /// <summary>The cause's signature; null if an earlier release archived the run.</summary>
    public string? Signature { get; init; }

    /// <summary>The known issue that covers the cause with all its consequences, if any.</summary>
    public string? KnownIssue { get; init; }

    public string? KnownIssueLink { get; init; }

    /// <inheritdoc cref="CauseIdentity.Issue"/>
    internal string? Issue { get; init; }

    /// <inheritdoc cref="CauseIdentity.Step"/>
    internal string? Step { get; init; }

    internal CauseIdentity Identity => new(Mechanism, Signature)
    {
        IsKnown = KnownIssue is not null,
        Issue = Issue ?? KnownIssue,
        Step = Step ?? CauseIdentity.FindStepInTitle(Mechanism, What),
    };

    internal static CauseOutline Of(Cause cause)
    {
        var identity = CauseIdentity.Of(cause);
        var issue = identity.IsKnown ? IssueReference.Parse(cause.Known!) : null;
        return new(cause.Mechanism, cause.What, cause.Findings)
        {
            Signature = cause.Signature,
            KnownIssue = issue?.Id,
            KnownIssueLink = issue?.Link is { Length: > 0 } link ? link : null,
            Issue = identity.Issue,
            Step = identity.Step,
        };
    }
}
