using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <inheritdoc cref="IActions"/>
/// <param name="programs">The path of each allowed program, by its name.</param>
internal sealed class ScenarioActions(RunFolder run, IReadOnlyDictionary<string, string> programs) : IActions
{
    private const int MaxOutcome = 1000;

    /// <summary>A shell's exit codes for a command that could not be started.</summary>
    private const int NotExecutable = 126, NotFound = 127;

    private static readonly string[] ZeroValues = ["false", ":0", "\"\"", "[]"];

    private readonly ConcurrentDictionary<string, JsonNode?> _replies = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, ReflectiveClient> _clients = new(StringComparer.Ordinal);

    public async Task<(ActionEnded Result, bool IsFinal)> CallAsync(
        CallStep step, IPEndPoint port, CancellationToken stop)
    {
        if (CallStep.Reference.Matches(step.Request).FirstOrDefault(match => FindField(match) is null) is { } missing)
            return (new(IsDone: false, $"no earlier reply has {missing.Value}"), true);

        var json = CallStep.Reference.Replace(step.Request, match => ProtoJson.QuoteReply(FindField(match)!));
        var client = _clients.GetOrAdd(step.Id, _ => new());
        var answer = await client.CallAsync(new GrpcClient(port), new Request(step.Call, json), stop)
            ?? ReflectiveClient.FormatError(nameof(GrpcStatus.DeadlineExceeded), "no reply");
        var (reply, error) = (answer[ReplyJson.Body], answer[ReplyJson.Error]);
        var complete = _replies[step.Id] = reply is null ? null : client.WithDefaults(step.Call, reply);
        var text = error is null ? ReplyJson.Format(reply!) : $"{error["Code"]}: {error["Message"]}";
        await File.WriteAllTextAsync(NameFile(step, "log"), $"{text}\n", CancellationToken.None);

        var isUnknown = $"{error?["Code"]}" is nameof(GrpcStatus.Unimplemented) or "NotSent";
        var isDone = !isUnknown
            && (step.CompileUntil() is { } until ? Matches(until, text, complete) : error is null || step.MayFail);
        var isLate = !isDone && $"{error?["Code"]}" is nameof(GrpcStatus.DeadlineExceeded);
        var ended = new ActionEnded(isDone, TextLayout.Clip(text, MaxOutcome)) { IsLate = isLate };
        return (ended, isDone || isUnknown || step.Until is null);
    }

    public async Task<ActionEnded> RunAsync(
        ProgramStep step, ImmutableDictionary<string, string> addresses, ImmutableArray<string> values,
        CancellationToken stop)
    {
        var export = Directory.CreateDirectory(run.Capture(CaptureLabel.Exports, step.Id)).FullName;
        var (program, list, log) = (programs[step.Program], NameFile(step, "values"), NameFile(step, "log"));
        await File.WriteAllLinesAsync(list, values, stop);
        var variables = addresses.Add("JEPSEN_OUTPUT", export).Add("JEPSEN_VALUES", list);

        var (code, line, isCut) = await ProcessGroup.RunAsync(
            new ProcessCommand(program, [.. step.Args ?? []], Path.GetDirectoryName(program)!, variables), log, stop);

        var walk =
            new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
        var files = Directory.Exists(export) ? Directory.EnumerateFiles(export, "*", walk).Count() : 0;
        var outcome = $"exit code {code}, {TextLayout.Count(files, "file")} to search"
            + (code == 0 || line is null ? "" : $"; {Path.GetRelativePath(run.Root, log)} ends with: {line}");
        var isDone = code == 0 || (step.MayFail && code is not (NotExecutable or NotFound));
        return isDone && isCut
            ? new(IsDone: false, "it printed more than can be kept and searched: write to $JEPSEN_OUTPUT instead")
            : new(isDone, TextLayout.Clip(outcome, MaxOutcome));
    }

    /// <summary>
    /// Checks whether a reply matches a pattern. If not, retries with omitted protobuf defaults filled in; that match
    /// must include a default value.
    /// </summary>
    private static bool Matches(Regex until, string text, JsonNode? complete) => until.IsMatch(text)
        || (complete is not null && until.Matches(ReplyJson.Format(complete))
            .Any(match => ZeroValues.Any(zero => match.Value.Contains(zero, StringComparison.Ordinal))));

    private string NameFile(ActionStep step, string extension)
    {
        var path = run.StepFile(step.Id, extension);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }

    private JsonNode? FindField(Match reference) => reference.Groups["path"].Value.Split('.').Aggregate(
        _replies.GetValueOrDefault(reference.Groups["step"].Value),
        (node, name) => node is JsonArray list && int.TryParse(name, CultureInfo.InvariantCulture, out var index)
            ? list.ElementAtOrDefault(index)
            : (node as JsonObject)?[name]);
}
