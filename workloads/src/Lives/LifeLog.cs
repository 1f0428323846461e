using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Stores every trial of the lives in <see cref="FileName"/>, so that they can be decided again without a node.
/// </summary>
/// <remarks>
/// The file is gzipped JSON Lines: a header with the format's version and what the verdict depends on, a line for each
/// trial, and last the summary, which an interrupted comparison lacks.
/// </remarks>
internal sealed class LifeLog : IDisposable
{
    public const string FileName = "lives.jsonl.gz", FindingsFolder = "lives-findings";

    /// <summary>The doubt of a log that lacks its summary.</summary>
    public const string Interrupted = "the lives were interrupted";

    private const int Version = 1;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectRequiredConstructorParameters = true,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false) },
    };

    private readonly string _folder;
    private readonly StreamWriter _file;
    private readonly Lock _writing = new();

    /// <summary>Begins the log. The files of an earlier command's findings stay.</summary>
    public LifeLog(string folder, TwinReport empty, LifeBugs bugs, ImmutableArray<ApprovalLine> approvals)
    {
        _folder = folder;
        _file = new StreamWriter(new GZipStream(File.Create(Path.Combine(folder, FileName)), CompressionLevel.Fastest));
        ImmutableArray<string> digests = [.. approvals.Select(one => one.Digest)];
        var header = new Header(Version, empty, Pack(bugs.Open), Pack(bugs.Closed), Pack(bugs.Gone), digests);
        Write(new Line { Header = header with { ApprovalLines = [.. approvals.Select(one => $"{one}")] } });

        // The rest of an entry explains runs, and decides no life.
        static JsonNode Pack(IEnumerable<KnownIssue> issues) => JsonSerializer.SerializeToNode(
            issues.Select(issue => new KnownIssue(issue.Id, issue.Link)
            {
                Lives = issue.Lives,
                Corrects = issue.Corrects,
                Signature = issue.Signature,
                Explanations = [.. issue.Explanations.OfType<NodeDownExplanation>()],
            }),
            ConfigFile.Options)!;
    }

    public static void Clear(string folder)
    {
        File.Delete(Path.Combine(folder, FileName));
        if (Directory.Exists(Path.Combine(folder, FindingsFolder)))
            Directory.Delete(Path.Combine(folder, FindingsFolder), recursive: true);
    }

    /// <summary>Decides the stored lives again.</summary>
    /// <param name="bugs">The known issues to apply; null for the stored ones.</param>
    /// <param name="approved">The approvals to apply; null for the stored ones.</param>
    /// <exception cref="MalformedInputException">The file is damaged, or a later release has written it.</exception>
    public static TwinReport Judge(string path, LifeBugs? bugs = null, ApprovedChanges? approved = null)
    {
        var number = 1;
        try
        {
            using var file = new StreamReader(new GZipStream(File.OpenRead(path), CompressionMode.Decompress));
            var first = file.ReadLine() ?? "";
            if (JsonNode.Parse(first)?["header"]?["version"]?.GetValue<int>() is not Version)
                throw new FormatException($"it is not a log of lives in version {Version}");
            var header = Read(first).Header!;
            var approvals =
                approved?.Lines ?? [.. header.ApprovalLines.Select(ApprovalLine.Parse).OfType<ApprovalLine>()];
            var findings = new LifeFindings(ChooseBugs(header, bugs), approvals);
            var lives = new Dictionary<string, Life>(StringComparer.Ordinal);
            var summary = header.Report with { Doubts = [Interrupted] };

            // A kill can cut the last line short.
            for (string? text = file.ReadLine(), next; text is not null; text = next)
            {
                number++;
                if ((next = file.ReadLine()) is null && !text.StartsWith("{\"summary\"", StringComparison.Ordinal))
                    break;
                var line = Read(text);
                if (line is { Life: { } life, Candidate: { } now })
                    findings.Add(new(Parse(life, lives), line.Base?.Load(), now.Load(), line.Kind));
                else if (line.Unconfirmed is { } id)
                    findings.Withdraw(id);
                else
                    summary = line.Summary ?? throw new FormatException("a trial lacks its life or its outcome");
            }

            var report = new LifeReport(findings, header.Report, approvals)
            {
                KeepFiles = trial => NameFolder(trial) is var name
                    && Directory.Exists(Path.Combine(Path.GetDirectoryName(path) ?? "", name)) ? name : null,
            };
            return report.AddTo(summary);
        }
        catch (Exception error) when (error is JsonException or FormatException or InvalidDataException
            or InvalidOperationException or NotSupportedException)
        {
            throw new MalformedInputException(
                path, number, $"cannot be judged, because {error.Message.TrimEnd('.')}: run the lives again", error);
        }
    }

    public void Add(LifeTrial trial) => Write(new Line
    {
        Life = $"{trial.Life}",
        Kind = trial.Kind,
        Base = trial.Base is null ? null : Side.Of(trial.Base),
        Candidate = Side.Of(trial.Candidate),
    });

    /// <inheritdoc cref="LifeFindings.Withdraw"/>
    public void Withdraw(string id) => Write(new Line { Unconfirmed = id });

    public void End(TwinReport summary) => Write(new Line { Summary = summary });

    /// <summary>
    /// Writes both builds' logs and disks after a trial. Returns their folder, relative to the log's.
    /// </summary>
    public string? KeepFiles(LifeTrial trial)
    {
        var name = NameFolder(trial);
        foreach (var (side, outcome) in new[] { ("base", trial.Base), ("candidate", trial.Candidate) })
        {
            foreach (var file in outcome?.Files.Where(file => file is { LinkTarget: null, IsPipe: false }) ?? [])
            {
                var path = Path.Combine(_folder, name, side, file.Path);
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                File.WriteAllBytes(path, file.ReadContent().Span);
                File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }
        }

        return Directory.Exists(Path.Combine(_folder, name)) ? name : null;
    }

    public void Dispose() => _file.Dispose();

    private static Line Read(string text) => StoredJson.Parse<Line>(Encoding.UTF8.GetBytes(text), Json);

    /// <summary>Takes the bugs that the comparison saw fixed from the given list, since it may correct them.</summary>
    private static LifeBugs ChooseBugs(Header header, LifeBugs? given)
    {
        var bugs = given ?? new(Unpack(header.Open), Unpack(header.Closed));
        var gone = Unpack(header.Gone)
            .Select(stored => bugs.Open.Concat(bugs.Closed).FirstOrDefault(issue => issue.Id == stored.Id) ?? stored);
        return bugs with { Gone = [.. gone] };
    }

    private static ImmutableArray<KnownIssue> Unpack(JsonNode issues)
    {
        // The trigger and the proof of a run's exit decide no life, and older files have some that cannot be read.
        foreach (var explanation in issues.AsArray().SelectMany(issue => issue?["explains"]?.AsArray() ?? []))
        {
            explanation?.AsObject().Remove("when");
            explanation?.AsObject().Remove("proof");
        }

        RemovedNames.Migrate(issues);
        return issues.Deserialize<ImmutableArray<KnownIssue>>(ConfigFile.Options);
    }

    /// <summary>Parses each step once, however many lives share it.</summary>
    private static Life Parse(string text, Dictionary<string, Life> known)
    {
        if (known.TryGetValue(text, out var life))
            return life;
        var end = text.LastIndexOf(", ", StringComparison.Ordinal);
        return known[text] = end > 0 && known.TryGetValue(text[..end], out var parent)
            ? parent.Then(text[(end + 2)..])
            : Life.Parse(text);
    }

    private static string NameFolder(LifeTrial trial) =>
        $"{FindingsFolder}/{Convert.ToHexStringLower(LifeKeys.Derive($"{trial.Life}"))[..8]}";

    private void Write(Line line)
    {
        var text = JsonSerializer.Serialize(line, Json);
        lock (_writing)
            _file.WriteLine(text);
    }

    private sealed record Header(
        int Version, TwinReport Report, JsonNode Open, JsonNode Closed, JsonNode Gone, ImmutableArray<string> Approved)
    {
        /// <summary>The whole lines, of which <c>Approved</c> has only the digests.</summary>
        public ImmutableArray<string> ApprovalLines { get; init; } = [];
    }

    private sealed record Line
    {
        public Header? Header { get; init; }

        public TwinReport? Summary { get; init; }

        public string? Unconfirmed { get; init; }

        public string? Life { get; init; }

        public TrialKind Kind { get; init; }

        public Side? Base { get; init; }

        public Side? Candidate { get; init; }
    }

    private sealed record Exit(string Text, string Signature, bool IsCrash);

    private sealed record Side(LifeSide Seen, bool HasCrashed, Exit[] Exits, string[] Evidence)
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsStarved { get; init; }

        public static Side Of(LifeOutcome outcome) => new(
            outcome.ToSide(),
            outcome.HasCrashed,
            [.. outcome.Errors.Select(error => new Exit(error.ShortText, error.Signature, error.IsCrash))],
            [.. outcome.Evidence.Lines])
        {
            IsStarved = outcome.IsStarved,
        };

        public LifeOutcome Load()
        {
            var outcome = new LifeOutcome
            {
                HasCrashed = HasCrashed,
                IsStarved = IsStarved,
                Nodes = Seen.Nodes,
                Errors = [.. Exits.Select(exit => new NodeError(exit.Text, exit.Signature) { IsCrash = exit.IsCrash })],
            };
            outcome.Evidence.AddLines(Evidence);
            foreach (var (field, facts) in Seen.Facts)
                outcome.Add(LifeOutcome.Fields.Contains(field) ? field : throw Reject(field), facts);
            return outcome[LifeOutcome.Violations].FirstOrDefault(one => LifeViolations.Rank(one) < 0) is { } unknown
                ? throw Reject(unknown)
                : outcome;

            static FormatException Reject(string name) => new($"this release does not know {LifeSyntax.Quote(name)}");
        }
    }
}
