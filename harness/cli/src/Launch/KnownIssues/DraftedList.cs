using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>The draft known-issue entries: one per new cause, merged across runs.</summary>
internal sealed class DraftedList
{
    private readonly List<(string? Entry, CauseOccurrence Occurrence, string? Scenario)> _seen = [];
    private readonly Dictionary<string, DraftBounds> _bounds = new(StringComparer.Ordinal);

    /// <summary>Maps each finding signature to the first entry that included it.</summary>
    private readonly Dictionary<string, string?> _entryOf = new(StringComparer.Ordinal);

    public List<(JsonObject Entry, bool IsTooGeneral)> Entries =>
    [
        .. from one in _seen
           group one by one.Entry into same
           let entry = KnownIssueDraft.Create(
               [.. same.Select(one => one.Occurrence)],
               same.Select(one => one.Scenario).OfType<string>().FirstOrDefault(),
               signature => _bounds.GetValueOrDefault(signature))
           select (
               IssuePromises.AddToDraft(entry, [.. same.Select(one => one.Occurrence)]),
               KnownIssueDraft.IsTooGeneral(ConfigFile.Bind<KnownIssue>(entry), same.First().Occurrence.Cause)),
    ];

    public void Add(StoredRun run, RunVerdict verdict)
    {
        // Draft from the new causes only. Known bugs' findings raise an entry's limit only when it is widened.
        verdict = NewCauses.OfRun(verdict);
        foreach (var cause in verdict.Causes)
        {
            var entry = CauseIdentity.Of(cause).Appearance;
            foreach (var part in cause.Parts)
                _entryOf.TryAdd(part.Signature, entry);
            var parts = cause.Parts.RemoveAll(part => IsEffect(part, cause));
            Add(entry, cause with { Parts = parts }, run, verdict);
        }
    }

    /// <summary>
    /// Extends the drafted known issues to cover a run's remaining violations. Loosens the limits of existing rules,
    /// and adds rules for findings that the earlier verdict omitted.
    /// </summary>
    public void Widen(StoredRun run, RunVerdict verdict)
    {
        var left = NewCauses.OfRun(verdict).Causes;
        foreach (var signature in left.SelectMany(cause => cause.Parts).Where(IsNamed).Select(part => part.Signature)
            .Distinct(StringComparer.Ordinal))
        {
            if (_bounds.GetValueOrDefault(signature) is var bounds && bounds < DraftBounds.None)
                _bounds[signature] = bounds + 1;
        }

        foreach (var cause in left)
        {
            var entry = cause.Parts.Select(part => _entryOf.GetValueOrDefault(part.Signature))
                .Prepend(CauseIdentity.Of(cause).Appearance)
                .FirstOrDefault(found => _seen.Exists(one => one.Entry == found));
            Add(entry ?? cause.Signature, cause, run, verdict);
        }
    }

    /// <summary>
    /// Checks whether a finding is a side effect of a node exit or stale read. Side effects get their own known-issue
    /// rule only if they remain unexplained, since such a rule could hide other bugs.
    /// </summary>
    private static bool IsEffect(CausePart part, Cause cause) => part.Mechanism switch
    {
        "not-serving" or "unavailable" =>
            cause.Parts.Any(other => other.Signature.StartsWith(Cause.NodeDown, StringComparison.Ordinal)),
        "stale-read" =>
            part.From is null && cause.Parts.Any(other => other.Signature == part.Signature && other.From is not null),
        _ => false,
    };

    private bool IsNamed(CausePart part) => _seen.SelectMany(one => one.Occurrence.Cause.Parts)
        .Any(other => other.Signature == part.Signature && other.Checker == part.Checker);

    private void Add(string? entry, Cause cause, StoredRun run, RunVerdict verdict) => _seen.Add((
        entry,
        new CauseOccurrence(cause, run.Timeline)
        {
            AllParts = [.. verdict.Causes.SelectMany(other => other.Parts)],
            Plan = run.Folder.Plan,
            Requests = Path.GetFullPath(CauseRequests.Locate(run.Folder.Root, cause)) is var file && File.Exists(file)
                ? file
                : null,
        },
        run.Plan.Scenario?.Name is { } name && IssueScenarios.IsAllowed(name) ? name : null));
}
