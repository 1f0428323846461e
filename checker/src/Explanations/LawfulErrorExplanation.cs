using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule that maps a reworded error to an expected error category, so that it is allowed in the same
/// situations.
/// </summary>
/// <param name="Error">A regular expression for the node's error.</param>
internal sealed record LawfulErrorExplanation(
    string Error, [property: JsonConverter(typeof(KebabCaseEnum<ErrorMeaning>))] ErrorMeaning Means) : IssueExplanation
{
    /// <summary>The category and pattern to add to <see cref="RunRecord.LawfulErrors"/>.</summary>
    internal (ErrorMeaning, Regex) Row =>
        (Means, UserPatterns.Get(Error));

    internal override void CheckParameters() => Parameters.CheckPattern(Error, "error");

    /// <summary>
    /// Records hints about why this rule did not cover some errors. The errors that it covers were already accepted
    /// when the run was first checked.
    /// </summary>
    internal override void Apply(ExplanationContext context)
    {
        var account = RequestAccount.Of(context.Run, ClientRequest.Of);
        var unlisted = account.Unexplained.Where(entry => entry.IsUnlisted).ToList();
        if (account.Unexplained.Any(entry => entry.Meaning == Means && Matches(entry)))
        {
            var meaning = JsonNamingPolicy.KebabCaseLower.ConvertName($"{Means}");
            context.Decline($"its \"error\" matches, but the cluster had no reason to say \"{meaning}\" then; "
                + "\"means\": \"answer\" allows it at any time");
        }
        else if (unlisted.Exists(entry => entry.Error.Contains(Error, StringComparison.Ordinal)))
        {
            context.Decline(@"its ""error"" is a regular expression, so write \\ before ( ) [ ] + * and ?");
        }
        else if (unlisted is [var first, ..] && !account.Entries.Any(Matches))
        {
            context.Decline($"the regular expression {Error} does not match: {ErrorTexts.Unwrap(first.Error)}");
        }
    }

    private bool Matches(AccountEntry entry) => Parameters.Matches(Error, ErrorTexts.Unwrap(entry.Error));
}
