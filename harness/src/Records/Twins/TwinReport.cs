using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Replay;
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

    /// <summary>The file of approved changes; null if none was named.</summary>
    public string? ApprovalFile { get; init; }

    public ImmutableArray<TwinProtocol> Protocols { get; init; } = [];

    public ImmutableArray<TwinDifference> Differences { get; init; } = [];

    /// <summary>The reasons why the comparison is inconclusive.</summary>
    public ImmutableArray<string> Doubts { get; init; } = [];

    public ImmutableArray<string> NotCompared { get; init; } = [];

    /// <summary>Informational messages that do not affect the verdict.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>For each route and section, how many of the baseline's replies were errors.</summary>
    public ImmutableArray<string> ErrorShares { get; init; } = [];

    /// <summary>
    /// Whether a difference was observed but not reproduced. A later passing comparison cannot clear it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasUnconfirmed { get; init; }

    public Verdict Verdict => (Differences.Any(Fails), ListDoubts().Count) switch
    {
        (true, _) => Verdict.Invalid,
        (_, 0) => Verdict.Valid,
        _ => Verdict.Unknown,
    };

    public int Equal => Protocols.Sum(protocol => protocol.Equal);

    /// <exception cref="StoreException">The file is damaged.</exception>
    public static TwinReport? Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<TwinReport>(File.ReadAllText(path), Json) : null;
        }
        catch (JsonException failure)
        {
            throw new StoreException($"{path} is damaged: remove it, or compare again.", failure);
        }
    }

    public void Write(string folder)
    {
        AtomicFile.Write(Path.Combine(folder, FileName), stream => JsonSerializer.Serialize(stream, this, Json));
        var text = string.Join('\n', ListDetails(isWhole: true).Prepend(Describe()).Append(""));
        AtomicFile.Write(Path.Combine(folder, TextFileName), stream => stream.Write(Encoding.UTF8.GetBytes(text)));
    }

    /// <summary>Writes a file for <c>repro</c> for each difference, and returns the report that names them.</summary>
    public TwinReport WriteReproductions(string folder) => this with
    {
        Differences = [.. Differences.Select(one =>
        {
            if (one.Reproduction is null)
                return one;
            var bytes = Encoding.UTF8.GetBytes($"# {PrintableText.Of(one.Cause)}\n{one.Reproduction}");
            var path = Path.Combine(folder, $"twins-repro-{Convert.ToHexStringLower(SHA256.HashData(bytes))[..8]}.txt");
            AtomicFile.Write(path, stream => stream.Write(bytes));
            return one with { ReproductionFile = path };
        })],
    };

    /// <summary>Combines this report with one that covers other protocols.</summary>
    public TwinReport Merge(TwinReport other) => this with
    {
        Protocols = Protocols.AddRange(other.Protocols),
        Differences = Differences.AddRange(other.Differences),
        Doubts = Doubts.AddRange(other.Doubts),
        NotCompared = NotCompared.AddRange(other.NotCompared),
        Notes = Notes.AddRange(other.Notes),
        ErrorShares = ErrorShares.AddRange(other.ErrorShares),
        HasUnconfirmed = HasUnconfirmed || other.HasUnconfirmed,
    };

    public string Describe()
    {
        var subject = Baseline == Clear ? "encryption" : Candidate == "new" ? "the new build" : "the candidate";
        var more = Differences.Length > 1 ? $", and {Differences.Length - 1} more" : "";
        var first = Differences.OrderByDescending(Fails).ThenByDescending(IsOpen)
            .ThenBy(one => one.Fixes is not null).FirstOrDefault();
        var fixes = Differences.Select(one => one.Fixes).OfType<string>().Distinct(StringComparer.Ordinal);
        var found = first switch
        {
            null when Protocols is [{ Name: "lives" }] => $"{Equal} steps show nothing new",
            null => $"{subject} changes none of {Equal} answers",
            { Fixes: not null } => $"{subject} fixes {string.Join(", ", fixes)}, and changes no other answer",
            { Returns: { } id } => $"{id} is back: {first.Cause}{more}",
            { IsOfLife: true } when Fails(first) => $"{first.Cause}{more}",
            { SharedExit: not null } => $"both sides have a bug: {first.Cause}{more}",
            { IsApproved: true } => $"{subject} changes answers as approved: {first.Cause}{more}",
            _ when Fails(first) => $"{subject} changes answers: {first.Cause}{more}",
            _ => $"{subject} changes answers, which no model shows to be wrong: {first.Cause}{more}",
        };
        var doubts = $"the comparison of answers has no result: {string.Join("; ", ListDoubts())}";
        return PrintableText.Of(Verdict != Verdict.Unknown ? found : first is null ? doubts : $"{found}; {doubts}");
    }

    /// <summary>
    /// Formats the command's final line. It starts with CHANGED if unapproved changes passed only because nothing
    /// showed them to be wrong.
    /// </summary>
    public string FormatHeadline() => Verdict == Verdict.Valid && Differences.Any(IsOpen)
        ? $"CHANGED: {Describe()}. With --same-answers, each change fails until it is approved."
        : $"{Verdict.ToString().ToUpperInvariant()}: {Describe()}.";

    /// <summary>Formats the comparison's scope and differences, abbreviated unless <c>isWhole</c> is set.</summary>
    public IEnumerable<string> ListDetails(bool isWhole = false) => Protocols.Select(protocol => protocol.Describe())
        .Concat(NotCompared.Select(what => $"Not compared: {what}"))
        .Concat(Notes)
        .Concat(isWhole ? Differences.SelectMany(difference => Format(difference, isWhole)) : FormatExamples())
        .Concat(isWhole && !ErrorShares.IsEmpty ? ["", $"Errors of the {Baseline} node:", .. ErrorShares] : [])
        .Select(line => PrintableText.Of(line));

    public bool Fails(TwinDifference difference) => difference.SharedExit is null
        ? IsOpen(difference) && (!AllowsChanges || difference.Wrong is not null)
        : !AllowsSharedExits;

    public string Label(TwinDifference difference) => difference switch
    {
        { Returns: { } id } => $"{id} is back",
        _ when Fails(difference) => "failed",
        { Fixes: { } id } => $"fixes {id}",
        { IsApproved: true } => "approved",
        { SharedExit: not null } => "also in the base",
        _ => "changed",
    };

    /// <summary>
    /// Returns advice on how to accept a failing difference, with the text to copy. Returns null if the difference
    /// passes or cannot be accepted.
    /// </summary>
    public (string Advice, string Text)? FindRemedy(TwinDifference difference) => difference switch
    {
        _ when !Fails(difference) => null,
        { SharedExit: { } signature } => ("If it is a known bug, give its known issue this signature", signature),
        { Approval: { } line } when Baseline != Clear =>
            ($"If it is intended, add this line to {ApprovalFile ?? "a file for --approved-changes"}", line),
        _ => null,
    };

    private static bool IsOpen(TwinDifference difference) =>
        difference is { IsApproved: false, SharedExit: null, Fixes: null };

    private List<string> ListDoubts() => Protocols.IsEmpty && Doubts.IsEmpty
        ? ["nothing was compared"]
        : [.. Doubts, .. Protocols.Where(one => one.ReadBack == 0).Select(one => $"no {one.Name} value was read back")];

    /// <summary>Formats the first differences in detail, and the rest on one line each.</summary>
    private IEnumerable<string> FormatExamples()
    {
        var ordered = Differences.OrderByDescending(Fails).ThenBy(one => one.Like is not null).ToList();
        foreach (var line in ordered.Take(MaxExamples).SelectMany(difference => Format(difference, isWhole: false)))
            yield return line;
        foreach (var same in ordered.Skip(MaxExamples).GroupBy(Label, StringComparer.Ordinal))
        {
            yield return "";
            yield return $"{same.Key.ToUpperInvariant()}: {same.Count()} more, with their requests in {TextFileName}:";
            foreach (var one in same)
            {
                var change = ApprovedChanges.FormatChange(one.Baseline, one.Candidate);
                yield return $"    {FindRemedy(one)?.Text ?? $"{one.Cause}: {change}"}";
            }
        }
    }

    private IEnumerable<string> Format(TwinDifference difference, bool isWhole)
    {
        yield return "";
        var label = difference.Fixes is { } id ? $"FIXES {id}:"
            : difference.Returns is null ? Label(difference).ToUpperInvariant()
            : $"FAILED {Label(difference)}:";
        yield return $"{label} {difference.Cause}";
        foreach (var request in difference.Requests)
            yield return $"    {(isWhole ? request : TwinDifference.Shorten(request))}";
        yield return $"  {difference.Operation}, {Baseline}: {difference.Baseline}";
        yield return $"  {difference.Operation}, {Candidate}: {difference.Candidate}";
        foreach (var line in difference.Evidence)
            yield return $"    {line}";
        if (!difference.AlsoIn.IsEmpty)
            yield return $"  The same change shows in: {string.Join(", ", difference.AlsoIn)}";
        if (difference.Wrong is not null)
            yield return $"  This is wrong, because {difference.Wrong}";
        if (difference.ConfirmedBy is { } referee)
            yield return $"  The {Candidate} node agrees with {referee}.";
        if (difference.ReproductionFile is { } file)
            yield return $"  As a test: elastickv-jepsen repro {ShellWords.Quote(file)}";
        if (FindRemedy(difference) is var (advice, text))
        {
            yield return $"  {advice}:";
            yield return $"    {text}";
        }
    }
}
