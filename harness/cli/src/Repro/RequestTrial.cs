using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>Sends a request file to a new node, round after round, until a reply is wrong.</summary>
internal sealed class RequestTrial(RequestFile file, RequestHost host)
{
    private const int MaxMissesInARow = 10, MaxReply = 300;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private bool _hasLostAnswer;

    /// <exception cref="ClusterException">The node does not start.</exception>
    public static async Task<ReproResult> RunAsync(
        RequestFile file, RunSubject build, PlanSettings settings, int? rounds, CancellationToken stop)
    {
        using var disk = TemporaryFolder.Create("repro");
        await using var host = new RequestHost(file, build, settings, disk.Path);
        return await new RequestTrial(file, host).RepeatAsync(rounds ?? file.Rounds, stop);
    }

    private static string Format(JsonNode? reply) => TextLayout.Clip(ReplyJson.Format(reply), MaxReply);

    private async Task<ReproResult> RepeatAsync(int needed, CancellationToken stop)
    {
        var (clean, misses) = (0, 0);
        for (var round = 1; clean < needed; round++)
        {
            var result = await SendRoundAsync(round, stop);
            if (result.Verdict == Verdict.Invalid && !_hasLostAnswer)
                RefuseLeftovers(round);
            (clean, misses) = result.Verdict == Verdict.Valid ? (clean + 1, 0) : (clean, misses + 1);
            if (result.Verdict == Verdict.Invalid || _hasLostAnswer)
                return result with { Reason = $"{result.Reason} in round {round}" };
            if (misses == MaxMissesInARow)
                return result with { Reason = $"{result.Reason}, and {misses} rounds in a row did not count" };
            if (misses > 0)
                await Task.Delay(Pause, TimeProvider.System, stop);
        }

        return new(Verdict.Valid, $"every reply was right in {TextLayout.Count(clean, "round")}");
    }

    /// <summary>Without new names, a later round proves nothing, unless it is a race that passed twice.</summary>
    private void RefuseLeftovers(int round)
    {
        if (file.SharesNames && round > 1 && (round == 2 || file.Rows.TrueForAll(row => row.Sides.Count == 1)))
        {
            throw new BadInputException($"{file.Source}: round {round} met the data of earlier rounds: "
                + "put ${ns} in each name, or write rounds 1.");
        }
    }

    private async Task<ReproResult> SendRoundAsync(int round, CancellationToken stop)
    {
        var (lines, hasRaced, space) = (new List<string>(), true, Placeholders.FormatNamespace(round));
        foreach (var row in file.DrawRound(round))
        {
            lines.Add($"> {RequestRow.Fill(row.Text, space)}");
            var sent = await host.SendAsync(row, space, stop);
            var exit = await host.FindExitAsync(waits: sent.Lost is not null, stop);
            _hasLostAnswer = exit is not null || sent.Lost is not null;
            if (exit is not null)
                return End(Verdict.Invalid, "the node exited", exit);
            if (sent.Lost?.Loss is { } loss)
                return End(Verdict.Unknown, "a request got no answer", loss);
            var reply = sent.Json;
            hasRaced &= sent.Overlapped;
            if (row.HalfCloses && ReplyPattern.HasError(reply))
                break;
            if (row.Judge(reply, space) is not Verdict.Valid and var verdict)
            {
                return verdict == Verdict.Invalid
                    ? End(verdict, "a reply was wrong", Format(row.Narrow(reply, space)))
                    : End(verdict, "a request failed", Format(reply));
            }

            if (row.Sides is not [[{ IsSleep: true }]])
                lines.Add($"  {TextLayout.Clip(Format(reply))}");

            ReproResult End(Verdict outcome, string reason, string actual) => new(outcome, reason)
            {
                Details = [.. lines, $"  expected: {RequestRow.Fill(row.Expected, space)}", $"  actual:   {actual}"],
            };
        }

        return hasRaced ? new(Verdict.Valid, "") : new(Verdict.Unknown, "the requests of a race did not overlap");
    }
}
