using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>Writes a bug report's reproduction steps, replay command and plan.</summary>
internal static class ReproductionChapter
{
    private const int MaxFaultSteps = 20;

    /// <summary>The most bytes of a request file that is quoted. A shrunk one has a few lines.</summary>
    private const int MaxRequests = 4_000;

    /// <summary>Quotes each cause's shortest requests, and the run's plan if any cause has none.</summary>
    /// <param name="campaign">The folder of the run's campaign, if any.</param>
    public static void Append(
        StringBuilder text,
        StoredRun run,
        List<Cause> causes,
        string? campaign,
        Func<string, IEnumerable<string>> describeFile)
    {
        text.Paragraph("## Steps to reproduce");
        var left = new List<Cause>();
        foreach (var (index, cause) in causes.Index())
        {
            var file = ((string[])[run.Folder.Root, campaign ?? run.Folder.Root])
                .Select(folder => new FileInfo(CauseRequests.Locate(folder, cause)))
                .FirstOrDefault(one => one is { Exists: true, LinkTarget: null, Length: <= MaxRequests });
            if (file is null || text.Length + MaxRequests >= BugReport.MaxLength * 3 / 4)
            {
                left.Add(cause);
                continue;
            }

            AppendRequests(text, run, file, causes.Count > 1 ? $"cause {index + 1}" : "it");
            var plain = string.Join("\n\n", describeFile(file.FullName));
            if (plain is not "" && text.Length + plain.Length < BugReport.MaxLength * 3 / 4)
                text.Paragraph(plain);
        }

        if (left is [var first, ..])
            AppendPlan(text, run, first);
    }

    private static void AppendRequests(StringBuilder text, StoredRun run, FileInfo file, string cause)
    {
        text.Paragraph($"These requests show {cause}. Save them as {Markdown.Code(file.Name)}:");
        text.Paragraph(Markdown.Block(File.ReadLines(file.FullName)));
        text.Paragraph(Markdown.Block(
            [ShellWords.Join(["elastickv-jepsen", "repro", file.Name, .. NameNode(RunSubject.In(run.Timeline))])],
            "sh"));
    }

    private static void AppendPlan(StringBuilder text, StoredRun run, Cause cause)
    {
        text.Paragraph(string.Join('\n', ListSteps(run, cause).Select((step, place) => $"{place + 1}. {step}")));

        var plan = ReadPlan(run);
        var fits = text.Length + plan.Sum(line => line.Length + 1) < BugReport.MaxLength;
        text.Paragraph(
            $"To replay the run, save {(fits ? "the plan below" : "the attached plan")} as `plan.json` and run this command. "
            + "Timing varies, so it may take several attempts."
            + (run.Plan.Settings.NodeEnv.Keys.All(Variables.IsHarmless) ? ""
                : fits ? " First fill in the masked values of `node-env`."
                : " The plan holds the values of `node-env`: remove any secret."));
        text.Paragraph(Markdown.Block([FormatCommand(RunSubject.In(run.Timeline))], "sh"));
        if (fits)
            text.Paragraph("<details><summary>plan.json</summary>").Paragraph(Markdown.Block(plan, "json")).Paragraph("</details>");
        else
            text.Paragraph("The plan is too long to quote. Attach `plan.json` from the run's folder.");
    }

    private static string[] NameNode(RunSubject? subject) => subject switch
    {
        { IsNamed: false } => ["--driver", subject.Driver],
        { Driver: RunSubject.DockerDriver } => ["--image", subject.Node],
        _ => ["--node-binary", $"./{Path.GetFileName(subject?.Node ?? "elastickv")}"],
    };

    private static string FormatCommand(RunSubject? subject)
    {
        var node = NameNode(subject);
        string[] client = subject?.Client is { } name ? ["--client", name] : [];
        var known = subject is null ? [] : ReplayCommand.KnownIssueOptions(subject);
        return PortableCommand.Format(
            ShellWords.Join(["elastickv-jepsen", "rollout", "--plan", "plan.json", .. node, .. client, .. known]),
            Environment.CurrentDirectory);
    }

    /// <summary>Reads the plan's JSON and reformats it with one step per line.</summary>
    private static List<string> ReadPlan(StoredRun run)
    {
        var options = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
        var whole = JsonNode.Parse(File.ReadAllText(run.Folder.Plan), documentOptions: options)!;
        var variables = whole["settings"]?["node-env"]?.AsObject() ?? [];
        foreach (var name in variables.Select(one => one.Key).Where(name => !Variables.IsHarmless(name)).ToList())
            variables[name] = MaskedVariables.Mask;
        using var plan = JsonDocument.Parse(whole.ToJsonString());
        var members = plan.RootElement.EnumerateObject().Select(member => $"{JsonSerializer.Serialize(member.Name)}: {Format(member.Value)}");
        return [.. $"{{\n{string.Join(",\n", members)}\n}}".Split('\n')];

        static string Format(JsonElement value) => value.ValueKind == JsonValueKind.Array
            ? $"[\n{string.Join(",\n", value.EnumerateArray().Select(item => $"  {JsonSerializer.Serialize(item)}"))}\n]"
            : JsonSerializer.Serialize(value);
    }

    /// <summary>
    /// Lists the reproduction steps: the setup, then all rollout steps and the most recent faults before the cause.
    /// </summary>
    private static IEnumerable<string> ListSteps(StoredRun run, Cause cause)
    {
        var settings = run.Plan.Settings;
        yield return $"Start {TextLayout.Count(settings.Nodes, "node")}{(settings.Unencrypted ? " without encryption" : "")}, and keep "
            + $"{TextLayout.Count(settings.Concurrency, "client")} running the workload {Markdown.Code(settings.Workload)} "
            + $"at up to {settings.Rate} operations a second.";

        var end = FindEnd(run, cause);
        var actions = run.Timeline
            .TakeWhile(happened => end is { } time
                ? happened.Time <= time
                : happened.Kind != RunEventKind.Capture || happened.Name != cause.First.Capture)
            .Select(happened => (Event: happened, Text: Describe(happened)))
            .Where(action => action.Text is not null)
            .ToList();
        var surplus = actions.Count(action => action.Event.Kind != RunEventKind.RolloutBegin) - MaxFaultSteps;
        if (surplus > 0)
            yield return $"(The first {TextLayout.Count(surplus, "fault event")} of the plan are left out of this list.)";
        foreach (var (happened, description) in actions)
        {
            if (happened.Kind == RunEventKind.RolloutBegin || surplus-- <= 0)
                yield return string.Create(CultureInfo.InvariantCulture, $"At {happened.Time / 1e9:0.0} s, {description}.");
        }
    }

    /// <summary>
    /// Returns the time of the last event to include in the reproduction steps. For a disk finding, this extends to the
    /// healing of the node's faults, since a down node stores nothing.
    /// </summary>
    private static long? FindEnd(StoredRun run, Cause cause)
    {
        if (cause is not { Time: { } time, First: { Capture: not null, Time: null, Node: { } node } })
            return cause.Time;
        return run.Timeline
            .Where(begin => begin.Kind == RunEventKind.FaultBegin && begin.Time <= time && begin.Nodes.Contains(node))
            .Select(begin => FaultSection.EndOf(run.Timeline, begin)?.Time)
            .Append(time)
            .Max();
    }

    private static string? Describe(RunEvent happened)
    {
        var (name, nodes) = (Markdown.Code(happened.Name), Markdown.Text(string.Join(", ", happened.Nodes)));
        var target = nodes.Length == 0 ? "" : $" on {nodes}";
        return happened.Kind switch
        {
            RunEventKind.RolloutBegin => $"run the rollout step {name}",
            RunEventKind.FaultBegin => $"inject the fault {name}{target}",
            RunEventKind.FaultEnd => $"heal the fault {name}{target}",
            RunEventKind.NodeStart when happened.Name == StartReason.Restart => $"restart {nodes}",
            RunEventKind.NodeStart when happened.Name != StartReason.First => $"start {nodes} ({name})",
            RunEventKind.ForbiddenCall => $"send an admin call that must be refused ({name}){target}",
            RunEventKind.FinalReads => "read every key through every node",
            _ => null,
        };
    }
}
