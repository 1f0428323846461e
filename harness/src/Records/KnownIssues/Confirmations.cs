using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Says which listed bugs a build has shown, and so which entries may avoid or excuse anything.</summary>
/// <param name="Standings">
/// By id. An entry without one is taken at its word: it declares no bug, or was listed after the run.
/// </param>
internal sealed record Confirmations(ImmutableSortedDictionary<string, Standing> Standings)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false) },
    };

    public static Confirmations None { get; } =
        new(ImmutableSortedDictionary.Create<string, Standing>(StringComparer.Ordinal));

    public Standing this[KnownIssue issue] => Standings.GetValueOrDefault(issue.Id, Standing.Shown);

    /// <exception cref="MalformedInputException">The file is damaged.</exception>
    public static Confirmations Read(string path)
    {
        try
        {
            return !File.Exists(path) ? None : new(None.Standings.AddRange(
                JsonSerializer.Deserialize<Dictionary<string, Standing>>(File.ReadAllBytes(path), Json) ?? []));
        }
        catch (JsonException failure)
        {
            throw new MalformedInputException(path, 0, "is not a list of confirmations", failure);
        }
    }

    public byte[] Serialize() => JsonSerializer.SerializeToUtf8Bytes(Standings, Json);

    public bool Confirms(KnownIssue issue) => this[issue] == Standing.Shown;

    public bool MayExcuse(KnownIssue issue, bool isGrave) =>
        Confirms(issue) || (this[issue] == Standing.NoReproduction && !isGrave);

    /// <summary>Lists the entries that have excused something in a run without the right to.</summary>
    /// <param name="scenario">The run's scenario, or null. It confirms the bugs whose reproduction it is.</param>
    public ImmutableArray<KnownIssue> ListUnearned(
        RunVerdict verdict, ImmutableArray<KnownIssue> issues, string? scenario) =>
    [
        .. from issue in issues
           let causes = verdict.Causes.Where(cause => IssueReference.Names(cause.Known, issue)).ToList()
           where causes is not [] || verdict.Issues.Any(outcome => outcome.Id == issue.Id && outcome.Showed)
           let isGrave = causes.Exists(cause => CauseGravity.IsGrave(cause with { Known = null }))
           where !MayExcuse(issue, isGrave) && !issue.IsReproducedBy(scenario)
           select issue,
    ];
}
