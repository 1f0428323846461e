using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Costs;

/// <summary>The measured performance overhead of encryption or a code change, stored as <c>cost.json</c>.</summary>
/// <param name="Baseline">What the ratios are relative to: <see cref="Clear"/> or <c>base</c>.</param>
/// <param name="Candidate">What is measured: <c>encrypted</c> or <c>change</c>.</param>
internal sealed record CostReport(string Baseline, string Candidate, DateTimeOffset Started)
{
    public const string FileName = "cost.json";
    public const string Clear = "clear";

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectRequiredConstructorParameters = true,
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    public int Version { get; init; } = 1;

    public string? Commit { get; init; }

    /// <summary>The number of benchmark rounds. Each round measures both clusters twice under every load.</summary>
    public int Rounds { get; init; }

    /// <summary>The number of rounds discarded because a request failed.</summary>
    public int FailedRounds { get; init; }

    public ImmutableArray<CostRatio> Ratios { get; init; } = [];

    /// <summary>Why nothing was measured; null if something was.</summary>
    public string? Failure { get; init; }

    /// <summary>
    /// Whether a failed benchmark points to the candidate build: it had exceeded a performance limit, or only its
    /// cluster failed.
    /// </summary>
    public bool Suspect { get; init; }

    /// <summary>The worst status of any budget.</summary>
    public BudgetStatus Status => Ratios.Max(ratio => ratio.Status) ?? BudgetStatus.Unresolved;

    /// <exception cref="StoreException">The file is damaged.</exception>
    public static CostReport? Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(path) ? Parse(File.ReadAllText(path)) : null;
        }
        catch (JsonException failure)
        {
            throw new StoreException($"{path} is damaged: remove it, or measure again.", failure);
        }
    }

    public void Write(string folder) =>
        AtomicFile.Write(Path.Combine(folder, FileName), stream => JsonSerializer.Serialize(stream, this, Json));

    internal string FormatBriefly() => Status switch
    {
        BudgetStatus.Exceeded => Describe(),
        BudgetStatus.Kept => "cost within budget",
        _ when Suspect => Describe(),
        _ when Failure is not null => "cost not measured",
        _ => $"cost too noisy in {CountNoisy()}",
    };

    /// <summary>Returns a clause such as "6 of 7 measures".</summary>
    internal string CountNoisy() =>
        $"{List(BudgetStatus.Unresolved).Count} of {Ratios.Count(ratio => ratio.Status is not null)} measures";

    /// <summary>The result in one line, with the measures that decide it.</summary>
    public string Describe()
    {
        var subject = Baseline == Clear ? "encryption" : "the change";
        var deciding = List(Status).Select(one => $"{one.Name} {one.FormatRatio()}");
        return Failure is not null ? $"the cost of {subject} was not measured: {Failure}" : Status switch
        {
            BudgetStatus.Exceeded => $"{subject} slows the node down beyond the budget: ",
            BudgetStatus.Kept => $"{subject} keeps every budget: ",
            _ when List(BudgetStatus.Kept) is [_, ..] kept =>
                $"{subject} keeps the budgets of {Name(kept)}; too noisy to judge: ",
            _ => $"too noisy to judge whether {subject} stays within its budget: ",
        } + string.Join(", ", deciding);
    }

    internal static CostReport? Parse(string json) => StoredJson.Parse<CostReport>(Encoding.UTF8.GetBytes(json), Json);

    internal string ToJson() => JsonSerializer.Serialize(this, Json);

    private static string Name(List<CostRatio> ratios) => string.Join(", ", ratios.Select(ratio => ratio.Name));

    private List<CostRatio> List(BudgetStatus status) => [.. Ratios.Where(ratio => ratio.Status == status)];
}
