using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>A few requests that get a run's wrong answer from an empty node.</summary>
/// <param name="Lines">The requests for <c>redis-cli</c> or the AWS CLI.</param>
/// <param name="Rows">The same as rows of a request file, without replies.</param>
/// <param name="Proof">What the model found in their replies.</param>
/// <param name="IsRare">Whether only some tries get the wrong answer.</param>
internal sealed record ShrunkRequests(
    string Protocol, List<string> Lines, List<string> Rows, Finding Proof, bool IsRare);
