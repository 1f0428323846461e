using System.CommandLine;
using System.CommandLine.Parsing;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>The last step of <c>repro --against</c>: the pull request that CI runs on a recorded fix.</summary>
internal static class ProofCampaign
{
    private const string Campaign = "campaign";

    /// <summary>The options that <c>repro</c> has already resolved, or that mean something else there.</summary>
    private static readonly string[] Replaced = ["--seed", "--budget", "--driver", "--known-issues", "--accept-known"];

    /// <inheritdoc cref="ListArguments"/>
    public static async Task<Verdict> RunAsync(
        ParseResult repro, RolloutRequest build, List<KnownIssue> gone, TimeSpan? timeLeft, CancellationToken stop)
    {
        var words = ListArguments(repro, build.Subject.Driver, build.KnownIssues, gone, timeLeft);
        var campaign = ProjectOptions.Apply(repro.RootCommandResult.Command.Parse(words), words);
        var code = await campaign.InvokeAsync(repro.InvocationConfiguration, stop);
        return code == ExitCode.Valid ? Verdict.Valid : code == ExitCode.Invalid ? Verdict.Invalid : Verdict.Unknown;
    }

    /// <param name="timeLeft">What is left of <c>--budget</c>; null for the pull request's own limit.</param>
    public static string[] ListArguments(
        ParseResult repro, string driver, KnownIssueChoice known, List<KnownIssue> gone, TimeSpan? timeLeft)
    {
        var taken = repro.RootCommandResult.Command.Subcommands.Single(one => one.Name == Campaign).Options
            .Select(option => option.Name).Except(Replaced, StringComparer.Ordinal);
        var given = repro.CommandResult.Children.OfType<OptionResult>()
            .Where(one => !one.Implicit && taken.Contains(one.Option.Name, StringComparer.Ordinal))
            .SelectMany(one => one.Tokens.Select(token => $"{one.Option.Name}={token.Value}")
                .DefaultIfEmpty(one.Option.Name));
        var scenarios = gone.SelectMany(issue => issue.Reproduction?.MustPass ?? []).Distinct(StringComparer.Ordinal);
        return
        [
            Campaign, CampaignCatalogue.PullRequest, .. given, $"--driver={driver}", "--same-answers",
            .. known.Sources.Select(list => $"--known-issues={list}"),
            .. known.Sources.Take(1).Select(_ => "--accept-known"),
            .. gone.Where(known.Issues.Contains).Select(issue => $"--drop-known={issue.Id}"),
            .. scenarios.Select(name => $"--scenarios={name}"),
            .. timeLeft is { } left ? [$"--budget={Math.Max(1, (int)left.TotalSeconds)}s"] : (string[])[],
        ];
    }
}
