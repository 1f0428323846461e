using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Adds a reworded error to the lawful ones. It is then allowed only where its meaning is.</summary>
/// <param name="Error">A regular expression for the node's error.</param>
internal sealed record LawfulErrorExplanation(
    string Error, [property: JsonConverter(typeof(KebabCaseEnum<ErrorMeaning>))] ErrorMeaning Means) : IssueExplanation
{
    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    /// <summary>Its row for <see cref="RunRecord.LawfulErrors"/>.</summary>
    internal (ErrorMeaning, Regex) Row =>
        (Means, UserPatterns.Get(Error));

    internal override void CheckParameters() => Parameters.CheckPattern(Error, "error");

    /// <summary>The first check has used the entry already. This only says why it did not help.</summary>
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
            context.Decline($"the regular expression {Error} does not match: {LawfulErrors.Unwrap(first.Error)}");
        }
    }

    private bool Matches(AccountEntry entry) => Parameters.Matches(Error, LawfulErrors.Unwrap(entry.Error));
}
