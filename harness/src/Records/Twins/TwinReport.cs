using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>
/// The differential test's result (<c>twins.json</c>): whether encryption or a code change alters any response.
/// </summary>
/// <param name="Baseline"><see cref="Clear"/> or <c>base</c>.</param>
/// <param name="Candidate"><c>encrypted</c> or <c>candidate</c>.</param>
/// <param name="Seed">The seed for generating requests.</param>
internal sealed record TwinReport(string Baseline, string Candidate, ulong Seed)
{
    public const string FileName = "twins.json", TextFileName = "twins.txt", Clear = "clear";
    public const string OldBug = "old bug, newly seen";

    /// <summary>Marks the line of <see cref="NotCompared"/> that counts the cases which a night left out.</summary>
    public const string LateCases = "for lack of time: each night draws others, and a larger --budget runs more";

    private const string ReproPrefix = "twins-repro-";
    private const int MaxExamples = 8;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectRequiredConstructorParameters = true,
        RespectNullableAnnotations = true,
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    public int Version { get; init; } = 1;

    /// <summary>Whether a difference passes unless it is shown to be wrong.</summary>
    public bool AllowsChanges { get; init; }

    /// <summary>
    /// Whether a request that crashes both builds is tolerated, so that a pull request does not fail for its base's
    /// bugs.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowsSharedExits { get; init; }

    /// <summary>The file of approved changes, or their folder with a final slash; null if none was named.</summary>
    public string? ApprovalFile { get; init; }

    public ImmutableArray<TwinProtocol> Protocols { get; init; } = [];

    [JsonRequired]
    public ImmutableArray<TwinDifference> Differences { get; init; } = [];

    /// <summary>The reasons why the comparison is inconclusive.</summary>
    [JsonRequired]
    public ImmutableArray<string> Doubts { get; init; } = [];

    public ImmutableArray<string> NotCompared { get; init; } = [];

    /// <summary>What the candidate's rows reveal without cleartext, and what grows with its keys.</summary>
    public ImmutableArray<Measurement> Measurements { get; init; } = [];

    /// <summary>Informational messages that do not affect the verdict.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>For each route and section, how many of the baseline's replies were errors.</summary>
    public ImmutableArray<string> ErrorShares { get; init; } = [];

    /// <summary>
    /// Whether a difference was observed but not reproduced. A later passing comparison cannot clear it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasUnconfirmed { get; init; }

    /// <summary>
    /// Whether what was not reproduced is grave or an outage, so that nothing may be approved beside it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOpenHarm { get; init; }

    /// <summary>The key of each approval whose example has run, and no longer shows its change.</summary>
    public ImmutableArray<string> ExpiredExamples { get; init; } = [];

    /// <summary>The key of each approval whose requests were sent again, and still show its change.</summary>
    public ImmutableArray<string> ShownExamples { get; init; } = [];

    /// <summary>Lives that have shown a failure, confirmed or not. The next night repeats them.</summary>
    public ImmutableArray<string> FailedLives { get; init; } = [];

    /// <summary>The folder that the report was read from or written to.</summary>
    [JsonIgnore]
    public string? Folder { get; init; }

    /// <summary>The file or folder to name to <c>approve</c>, if it is not <see cref="Folder"/>.</summary>
    [JsonIgnore]
    public string? Source { get; init; }

    public Verdict Verdict =>
        Differences.Select(Decide).Append(ListDoubts() is [] ? Verdict.Valid : Verdict.Unknown).Max();

    /// <summary>Whether unapproved changes have passed only because nothing shows them to be wrong.</summary>
    [JsonIgnore]
    public bool HasOpenChanges => Verdict == Verdict.Valid && Differences.Any(IsOpen);

    public int Equal => Protocols.Sum(protocol => protocol.Equal);

    /// <summary>The folder to which a merge has copied the files for <c>repro</c>.</summary>
    private string? CopyFolder { get; init; }

    /// <exception cref="StoreException">The file is damaged.</exception>
    public static TwinReport? Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(path)
                ? StoredJson.Parse<TwinReport>(File.ReadAllBytes(path), Json) with { Folder = folder }
                : null;
        }
        catch (JsonException failure)
        {
            throw new StoreException($"{path} is damaged: remove it, or compare again.", failure);
        }
    }

    public void Write(string folder)
    {
        AtomicFile.Write(Path.Combine(folder, FileName), stream => JsonSerializer.Serialize(stream, this, Json));
        var lines = (this with { Folder = folder }).ListDetails(isWhole: true);
        var text = string.Join('\n', lines.Prepend(Describe()).Append(""));
        AtomicFile.Write(Path.Combine(folder, TextFileName), stream => stream.Write(Encoding.UTF8.GetBytes(text)));
    }

    /// <summary>Writes a file for <c>repro</c> for each difference, and returns the report that names them.</summary>
    public TwinReport WriteReproductions(string folder) => this with
    {
        Folder = folder,
        Differences = [.. Differences.Select(one =>
        {
            if (one.Reproduction is null)
                return one;
            var bytes = Encoding.UTF8.GetBytes($"# {PrintableText.Of(one.Cause)}\n{one.Reproduction}");
            var digest = Convert.ToHexStringLower(SHA256.HashData(bytes))[..8];
            var path = Path.Combine(folder, $"{ReproPrefix}{digest}.txt");
            AtomicFile.Write(path, stream => stream.Write(bytes));
            return one with { ReproductionFile = path };
        })],
    };

    /// <summary>
    /// Copies the report and the files for <c>repro</c> to a merge's folder. A downloaded link is not followed.
    /// </summary>
    public TwinReport CopyReproductions(string folder)
    {
        var names = Differences.Select(one => Path.GetFileName(one.ReproductionFile)).OfType<string>()
            .Where(name => name.StartsWith(ReproPrefix, StringComparison.Ordinal));
        foreach (var name in names)
        {
            if (new FileInfo(Path.Join(Folder, name)) is { Exists: true, LinkTarget: null } file)
                AtomicFile.Write(Path.Combine(folder, name), stream => stream.Write(File.ReadAllBytes(file.FullName)));
        }

        // The lives of a nightly share the folder with its answers, but have no base and so nothing to approve.
        if (Baseline != Clear && !(Protocols is [{ Name: "lives" }] && ListApprovals().IsEmpty))
            AtomicFile.Write(Path.Combine(folder, FileName), stream => JsonSerializer.Serialize(stream, this, Json));
        return this with { CopyFolder = folder };
    }

    /// <summary>
    /// Returns the path of a difference's file for <c>repro</c>: a merge's copy if the recorded path is of another
    /// machine. A path in the checkout stays, because unpacking the shard's artifact restores it.
    /// </summary>
    public string? LocateReproduction(TwinDifference difference) =>
        difference.ReproductionFile is { } file && CopyFolder is not null && !File.Exists(file)
        && !file.StartsWith($"{Environment.CurrentDirectory}/", StringComparison.Ordinal)
            ? Path.Combine(CopyFolder, Path.GetFileName(file))
            : difference.ReproductionFile;

    /// <summary>Combines this report with one that covers other protocols.</summary>
    public TwinReport Merge(TwinReport other) => this with
    {
        Protocols = Protocols.AddRange(other.Protocols),
        Differences = Differences.AddRange(other.Differences),
        Doubts = Doubts.AddRange(other.Doubts),
        NotCompared = NotCompared.AddRange(other.NotCompared),
        Measurements = Measurements.AddRange(other.Measurements),
        Notes = Notes.AddRange(other.Notes),
        ErrorShares = ErrorShares.AddRange(other.ErrorShares),
        ExpiredExamples = ExpiredExamples.AddRange(other.ExpiredExamples),
        FailedLives = FailedLives.AddRange(other.FailedLives),
        ShownExamples = ShownExamples.AddRange(other.ShownExamples),
        HasUnconfirmed = HasUnconfirmed || other.HasUnconfirmed,
        HasOpenHarm = HasOpenHarm || other.HasOpenHarm,
    };

    /// <summary>Says in one clause what was found.</summary>
    public string Describe() => TwinHeadline.Describe(this);

    /// <inheritdoc cref="TwinHeadline.Format"/>
    public string FormatHeadline() => TwinHeadline.Format(this);

    /// <summary>Formats the comparison's scope and differences, abbreviated unless <c>isWhole</c> is set.</summary>
    public IEnumerable<string> ListDetails(bool isWhole = false) => ListScope()
        .Concat(isWhole ? [] : ListDoubts().Select(doubt => $"No result: {doubt}"))
        .Concat(isWhole ? FormatAll() : FormatExamples())
        .Concat(FormatApproveCommand() is { } command ? ["", $"If intended: {command}"] : [])
        .Concat(HasOpenChanges ? ["", "With --same-answers, each change fails until it is approved."] : [])
        .Select(line => PrintableText.Of(line));

    public IEnumerable<string> ListScope() => Protocols.Select(protocol => protocol.Describe())
        .Concat(NotCompared.Select(what => $"Not compared: {what}"))
        .Concat(Measurements.Select(one => one.Describe()))
        .Concat(Notes);

    /// <summary>Groups the differences by their change or probable bug, the worst first.</summary>
    public List<List<TwinDifference>> ListBugs() =>
    [
        .. from same in Differences.GroupBy(one => (Fails(one), Label(one), one.IsForReview))
           from bug in DifferenceGroups.Create(same)
           let first = bug[0]
           orderby Fails(first) descending, IsOpen(first) descending, first.IsForReview, RankHarm(first),
               first.Fixes is null
           select bug,
    ];

    /// <summary>Lists one line for each change that can be approved, whether it already is or not.</summary>
    public ImmutableArray<ApprovalLine> ListApprovals() => Baseline == Clear ? [] :
    [
        .. ApprovalLine.Join(Differences.Where(one => one.Fixes is null)
            .OrderBy(one => (!one.IsOfLife, !one.IsApproved, one.Line?.Requests is null))
            .Select(one => one.Line).OfType<ApprovalLine>()),
    ];

    /// <summary>Returns the worst failure that no approval can allow, or null.</summary>
    public TwinDifference? FindBroken() =>
        Differences.Where(one => Fails(one) && one.Approval is null).MinBy(RankHarm);

    /// <summary>Names a failure that no approval can accept, or harm that is not ruled out; null for none.</summary>
    public string? FindHarm() => (Baseline == Clear ? Differences.FirstOrDefault(Fails) : FindBroken())?.Cause
        ?? (HasOpenHarm ? string.Join("; ", Doubts) : null);

    /// <summary>Returns the command that approves all failures; null if there are none, or one is broken.</summary>
    public string? FormatApproveCommand()
    {
        var failing = Differences.Where(Fails).ToList();
        if (FindHarm() is not null || failing is [] || failing.Exists(one => one.Line is null))
            return null;
        var folder = Source ?? CopyFolder ?? Folder ?? "FOLDER";
        var relative = Path.GetRelativePath(".", folder);
        return ShellWords.Join(
        [
            "elastickv-jepsen",
            "approve",
            relative is ['.', '.', ..] or ['-', ..] ? folder : relative,
            .. failing.Select(one => one.Line?.Option).OfType<string>().Distinct(StringComparer.Ordinal),
        ]);
    }

    public bool Fails(TwinDifference difference) => Decide(difference) == Verdict.Invalid;

    /// <summary>Checks whether a difference is neither approved nor passes for a reason of its own.</summary>
    public bool IsOpen(TwinDifference difference) => difference.Ruling == Ruling.Worse && !IsExcused(difference);

    public string Label(TwinDifference difference) => difference switch
    {
        { Returns: { } id } => $"{id} is back",
        _ when Fails(difference) => difference.IsForReview && Baseline != Clear ? ReportItem.Review : "failed",
        { IsOld: true } => OldBug,
        { Fixes: { } id } => $"fixes {id}",
        { IsApproved: true } => "approved",
        { ConfirmedBy: not null } => "corrected",
        { SharedExit: not null } => "also in the base",
        { IsUnconfirmed: true } => "unconfirmed",
        { Direction: Direction.New } => "new",
        { Direction: Direction.Safer } or { Excuse: not null } => "safer",
        _ => "changed",
    };

    /// <summary>
    /// Returns advice on how to accept a failing difference, with the text to copy. Returns null if the difference
    /// passes or cannot be accepted, or while something is broken.
    /// </summary>
    public (string Advice, string Text)? FindRemedy(TwinDifference difference) => difference switch
    {
        _ when !Fails(difference) => null,
        { SharedExit: { } signature } => ("If it is a known bug, give its known issue this signature", signature),
        _ when FindBroken() is not null || ApprovalFile is [.., '/'] => null,
        { Line: { } own } when ListApprovals().FirstOrDefault(own.IsSameChange) is { } line =>
            ($"If it is intended, add this line to {ApprovalFile ?? "a file for --approved-changes"}", $"{line}"),
        _ => null,
    };

    public List<string> ListDoubts() => Protocols.IsEmpty && Doubts.IsEmpty
        ? ["nothing was compared"]
        : [.. Doubts, .. Protocols.Where(one => one.ReadBack == 0).Select(one => $"no {one.Name} value was read back")];

    /// <summary>Orders exposed and lost data before an outage, and that before a changed reply.</summary>
    private static (Direction, int) RankHarm(TwinDifference one) => (
        one.Direction ?? Direction.Broken,
        one.Violation is { } violation ? LifeViolations.Rank(violation) : LifeViolations.All.Length);

    private static string FormatTitle(ReportItem item) => $"{item.Label.ToUpperInvariant()} {item.Text}";

    private Verdict Decide(TwinDifference difference) => difference.IsOld
        ? FindingVerdicts.OfSorted(difference.Ruling, difference.Severity)
        : FindingVerdicts.OfDifference(
            difference.Ruling,
            difference.Severity,
            AllowsSharedExits,
            IsExcused(difference) || (AllowsChanges && difference.Wrong is null));

    private bool IsExcused(TwinDifference difference) => ExitTable.MayBeExcused(difference.Severity)
        && (difference is { IsApproved: true } or { Fixes: not null } or { Excuse: not null }
            || (Baseline != Clear
                && difference is { Direction: Direction.Safer or Direction.New } or { ConfirmedBy: not null }));

    private IEnumerable<string> FormatAll() => new TwinItems(this).List()
        .SelectMany(item => ItemText.FormatWhole(FormatTitle(item), item).Prepend(""))
        .Concat(ErrorShares.IsEmpty ? [] : ["", $"Errors of the {Baseline} node:", .. ErrorShares]);

    /// <summary>
    /// Formats the first items in detail, and the rest on one line each. The worst comes last, where a reader of a
    /// log begins.
    /// </summary>
    private IEnumerable<string> FormatExamples()
    {
        var items = new TwinItems(this).List();
        if (items.Count > MaxExamples)
        {
            yield return "";
            yield return $"{TextFileName} has the details of these {items.Count - MaxExamples}:";
        }

        foreach (var item in items.Skip(MaxExamples))
            yield return $"   {item.Label}: {item.Text}";
        foreach (var item in items.Take(MaxExamples).Reverse().OrderBy(item => item.Tone))
        {
            foreach (var line in item.ListDetails().Prepend(FormatTitle(item)).Prepend(""))
                yield return line;
        }
    }
}
