using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>Sends a request file to a new node, round after round, until a reply is wrong.</summary>
internal sealed class RequestTrial(RequestFile file, INode node, RowSender sender)
{
    private const int MaxMissesInARow = 10, MaxReply = 300;

    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(40), ExitTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private bool _hasLostAnswer;

    /// <exception cref="ClusterException">The node does not start.</exception>
    public static async Task<ReproResult> RunAsync(
        RequestFile file, RunSubject build, PlanSettings settings, int? rounds, CancellationToken stop)
    {
        settings = settings with
        {
            Unencrypted = !file.IsEncrypted,
            Groups = file.Groups ?? settings.Groups,
            NodeArgs = [.. file.NodeArguments, .. settings.NodeArgs],
            SnapshotCount = 200_000,
        };
        using var disk = TemporaryFolder.Create("repro");
        await using var host = new ClusterTwin(build, settings, Path.Combine(disk.Path, "node"));
        var cluster = await host.OpenAsync(stop);
        for (var group = 2; group <= settings.GroupCount; group++)
            await new ClusterControl(cluster, TimeProvider.System).ForGroup(group).FindLeaderAsync(LeaderTimeout, stop);
        await using var sender = new RowSender(cluster.Nodes[0], TimeProvider.System);
        return await new RequestTrial(file, cluster.Nodes[0], sender).RepeatAsync(rounds ?? file.Rounds, stop);
    }

    private static string Format(JsonNode? reply) => TextLayout.Clip(ReplyJson.Format(reply), MaxReply);

    private async Task<ReproResult> RepeatAsync(int needed, CancellationToken stop)
    {
        var (clean, misses) = (0, 0);
        for (var round = 1; clean < needed; round++)
        {
            var result = await SendRoundAsync(Placeholders.FormatNamespace(round), stop);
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

    private async Task<ReproResult> SendRoundAsync(string space, CancellationToken stop)
    {
        var (lines, hasRaced) = (new List<string>(), true);
        foreach (var row in file.Rows)
        {
            lines.Add($"> {RequestRow.Fill(row.Text, space)}");
            try
            {
                var (reply, overlapped) = await sender.SendAsync(row, space, stop);
                hasRaced &= overlapped;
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
            }
            catch (IOException failure)
            {
                _hasLostAnswer = true;
                return await AwaitExitAsync(stop) is { } exit
                    ? End(Verdict.Invalid, "the node exited", exit)
                    : End(Verdict.Unknown, "a request got no answer", failure.Message);
            }

            ReproResult End(Verdict outcome, string reason, string actual) => new(outcome, reason)
            {
                Details = [.. lines, $"  expected: {RequestRow.Fill(row.Expected, space)}", $"  actual:   {actual}"],
            };
        }

        return hasRaced ? new(Verdict.Valid, "") : new(Verdict.Unknown, "the requests of a race did not overlap");
    }

    /// <summary>A dying node closes its connections before its exit is seen.</summary>
    private async Task<string?> AwaitExitAsync(CancellationToken stop)
    {
        for (var waited = TimeSpan.Zero; node.LastExit is null && waited < ExitTimeout; waited += Pause)
            await Task.Delay(Pause, TimeProvider.System, stop);
        if (node.LastExit is not { } exit)
            return null;
        var panic = exit.Output.FirstOrDefault(line => line.StartsWith("panic:", StringComparison.Ordinal));
        return $"exit code {exit.ExitCode}: {panic ?? exit.LastLine}";
    }
}
