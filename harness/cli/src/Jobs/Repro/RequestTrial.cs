using System.Diagnostics;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Sends a request file, round after round, until a reply is wrong.</summary>
internal sealed class RequestTrial(RequestFile file, RequestCluster cluster)
{
    private const int MaxMissesInARow = 10, MaxReply = 300, MaxLines = 60;
    private const string AnyError = """{"error":""}""";

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long rounds may fail to count. Ten that wait for time-outs would take minutes.</summary>
    private static readonly TimeSpan MaxMissedTime = TimeSpan.FromSeconds(20);

    private readonly Stopwatch _clock = new();

    /// <summary>Whether another round would not help: a node is lost, or a life cannot reach its subject.</summary>
    private bool _isFinal;

    /// <summary>The number of rounds that must pass; null for the file's default.</summary>
    public int? Rounds { get; init; }

    /// <summary>The time after which the trial succeeds with the rounds passed so far.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.MaxValue;

    /// <summary>
    /// The signatures of unrelated bugs to ignore when checking replies against the protocol's model. If null, only the
    /// file's expected replies are checked.
    /// </summary>
    public IReadOnlySet<string>? OtherBugs { get; init; }

    /// <summary>The open bugs, whose violations a life may meet on its way.</summary>
    public IReadOnlyList<KnownIssue> Open { get; init; } = [];

    /// <exception cref="ClusterException">The node does not start.</exception>
    public Task<ReproResult> RunAsync(CancellationToken stop) => RepeatAsync(Rounds ?? file.Rounds, stop);

    private static string Format(JsonNode? reply) => TextLayout.Clip(ReplyJson.Format(reply), MaxReply);

    /// <summary>Shortens a long request transcript by omitting its middle lines.</summary>
    internal static List<string> Shorten(List<string> lines) => lines.Count <= MaxLines
        ? lines
        : [.. lines.Take(MaxLines / 2), $"... {lines.Count - MaxLines} more lines", .. lines.TakeLast(MaxLines / 2)];

    private async Task<ReproResult> RepeatAsync(int needed, CancellationToken stop)
    {
        var (clean, misses, counted) = (0, 0, TimeSpan.Zero);
        for (var round = 1; clean < needed && (clean == 0 || _clock.Elapsed < TimeLimit); round++)
        {
            var result = await SendRoundAsync(round, stop);
            if (result.Verdict == Verdict.Invalid && !_isFinal)
                ThrowIfRoundsInterfere(round);
            (clean, misses) = result.Verdict == Verdict.Valid ? (clean + 1, 0) : (clean, misses + 1);
            if (result.Verdict == Verdict.Invalid || _isFinal)
                return result with { Reason = $"{result.Reason} in round {round}" };
            counted = misses == 0 ? _clock.Elapsed : counted;
            if (misses == MaxMissesInARow || (misses > 1 && _clock.Elapsed - counted > MaxMissedTime))
                return result with { Reason = $"{result.Reason}, and {misses} rounds in a row did not count" };
            if (misses > 0)
                await Task.Delay(Pause, TimeProvider.System, stop);
        }

        return new(Verdict.Valid, $"every reply was right in {TextLayout.Count(clean, "round")}");
    }

    /// <summary>
    /// Throws if a failure may stem from earlier repetitions of the request file, because it reuses key names. With
    /// concurrent requests, only the second repetition is suspect.
    /// </summary>
    private void ThrowIfRoundsInterfere(int round)
    {
        if (file.SharesNames && round > 1 && (round == 2 || file.Rows.TrueForAll(row => row.Sides.Count == 1)))
        {
            throw new BadInputException($"{file.Source}: round {round} met the data of earlier rounds: "
                + "put ${ns} in each name, or write rounds 1.");
        }
    }

    private async Task<ReproResult> SendRoundAsync(int round, CancellationToken stop)
    {
        var (lines, hasRaced, space, host) = (new List<string>(), true, cluster.NextNamespace(), cluster.Open(file));

        // A file that a comparison wrote has the replies of its base, right or not.
        var model = OtherBugs is null || file.Rows.Exists(row => row.IsExact) ? null : new RoundModel(space, OtherBugs);
        var (check, steps) = (new LifeCheck(Open), new List<(Life Life, LifeOutcome Outcome)>());
        foreach (var row in file.DrawRound(round))
        {
            var step = LifeRowText.DescribeStep(row);
            lines.Add($"> {step ?? RequestRow.Fill(row.Text, space)}");
            var began = _clock.Elapsed;
            var sent = await host.SendAsync(row, space, stop);
            if (step is not null && host.LastStep is ({ } taken, var outcome))
            {
                lines[^1] = $"> {taken.Depth}. {step}";
                steps.RemoveAll(earlier => earlier.Life.Depth >= taken.Depth || earlier.Life.World != taken.World);
                if (outcome is not null && !ReplyPattern.HasError(sent.Json))
                    steps.Add((taken, outcome));
            }

            // The first row also waits for the start of the cluster.
            _clock.Start();
            var exit = await host.FindExitAsync(waits: sent.Lost is not null, stop);
            _isFinal = exit is not null || sent.Lost is not null;
            if (exit is not null)
                return End(Verdict.Invalid, "the node exited", exit);
            if (sent.Lost is { Loss: { } loss, Sent.Name: var name })
                return End(row.IsWrongLoss(loss) ? Verdict.Invalid : Verdict.Unknown, $"{name} got no answer", loss);
            var reply = sent.Json;
            hasRaced &= sent.Overlapped;
            if (row.HalfCloses && ReplyPattern.HasError(reply))
                break;
            if (row.Check(reply, space) is not Verdict.Valid and var verdict)
            {
                if (step is not null && LifeRowText.DescribeViolations(row, steps, reply) is { } broken)
                    return broken with { Details = [.. Shorten(lines), .. broken.Details] };
                var failed = step is null || steps is [] ? null : new FailedLife(steps, Violation: null);
                return verdict == Verdict.Invalid
                    ? End(verdict, "a reply was wrong", Format(row.Narrow(reply, space))) with { Life = failed }
                    : End(verdict, "a request failed", Format(reply));
            }

            // A request that may fail can be rejected, but a server error is inconclusive.
            if (model is not null && sent.Sides is [[{ IsServerError: true }]] && row.Right is [] or [AnyError])
                return End(Verdict.Unknown, "a request failed", Format(reply));
            if (row.Protocol == RequestTable.Admin && AdminRow.IsObserved(row.Sides[0][0])
                && !ReplyPattern.HasError(reply) && host.LastStep is ({ } life, { } seen))
                check.Add(row, life, seen);
            model?.Add(sent, began, _clock.Elapsed);
            if (step is null && row.Sides is not [[{ IsSleep: true }]])
                lines.Add($"  {TextLayout.Clip(Format(reply))}");

            ReproResult End(Verdict result, string reason, string actual) => new(result, reason)
            {
                Details =
                    [.. Shorten(lines), $"  expected: {RequestRow.Fill(row.Expected, space)}", $"  actual:   {actual}"],
                WrongReply = $"{row.Text} {actual}".Replace(space, "", StringComparison.Ordinal),
            };
        }

        return Conclude(check, model, hasRaced, lines);
    }

    /// <summary>Decides a round in which every reply was as expected.</summary>
    private ReproResult Conclude(LifeCheck check, RoundModel? model, bool hasRaced, List<string> lines)
    {
        _isFinal = check.Doubt is not null;
        if (check.Doubt is { } doubt)
            return new(Verdict.Unknown, $"the life did not reach its subject: {doubt}") { Details = Shorten(lines) };
        if (model?.FindViolation() is { } violation)
        {
            return new(Verdict.Invalid, "the replies contradict each other")
            {
                Details = [.. Shorten(lines), $"The model says: {violation}"],
            };
        }

        return hasRaced ? new(Verdict.Valid, "") : new(Verdict.Unknown, "the requests of a race did not overlap");
    }
}
