using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Tampering;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Chooses the lives of the features that a build has, and keeps a comparison from passing unless each has succeeded.
/// Not thread-safe.
/// </summary>
internal sealed class FeatureLives(FeatureSurvey survey)
{
    public const string Table = "features.txt";

    /// <summary>The steps that must succeed in some life, if the build has these features.</summary>
    private static readonly (string Step, Feature[] Needs)[] Required =
    [
        ("rewrap", [Feature.Rewrap]),
        ("rewrite", [Feature.Rewrite]),
        ("retire-raft prepared", [Feature.Retire]),
        ("retire-storage prepared", [Feature.Retire, Feature.Rewrite]),
        ("spend", [Feature.WriteBudget]),
        ("resync-sidecar", [Feature.ResyncSidecar]),
        ("verify-backup", [Feature.VerifyBackup]),
    ];

    private readonly HashSet<string> _succeeded = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _failures = new(StringComparer.Ordinal);

    /// <summary>
    /// The cases of all features. The family of each names the features that it needs, and the families take turns, so
    /// that each succeeds early.
    /// </summary>
    public static ImmutableArray<GuardCase> All => !field.IsDefault ? field : field =
    [
        .. GuardTable.ReadRows(Table).SelectMany(Braces.Expand)
            .Select(text => GuardTable.Create(text.Split(' ', StringSplitOptions.RemoveEmptyEntries)))
            .GroupBy(one => one.Family, StringComparer.Ordinal).SelectMany(family => family.Index())
            .OrderBy(one => one.Index).Select(one => one.Item),
    ];

    public IEnumerable<GuardCase> Cases => All.Where(one =>
        one.Family.Split('+').All(name => survey.Usable.Any(feature => feature.Name == name)));

    /// <summary>Lists the cases that need a feature, whatever else they need.</summary>
    public static IEnumerable<GuardCase> ListOf(Feature feature) =>
        All.Where(one => one.Family.Split('+').Contains(feature.Name, StringComparer.Ordinal));

    /// <summary>Notes the candidate's outcome of a life's last step.</summary>
    public void Add(Life life, LifeOutcome outcome)
    {
        if (life.IsDamaged || !life.HasKeys)
            return;
        if (outcome[LifeOutcome.Answer].SetEquals([LifeOutcome.Accepted]))
            _succeeded.Add(life.Step.Name);
        else if (life.EncryptsStorage)
            _failures[life.Step.Name] = $"its life was \"{life}\", and ended with {DescribeFailure(outcome)}";
    }

    /// <summary>Adds the features that never succeeded as doubts, and the similar names as untested.</summary>
    public TwinReport AddTo(TwinReport report) => report with
    {
        Doubts =
        [
            .. report.Doubts,
            .. survey.Broken.Select(feature => $"{feature.Name} never succeeded: {survey.Lacks[feature]}"),
            .. from one in Required
               where one.Needs.All(survey.Usable.Contains) && !_succeeded.Contains(one.Step)
                   && (report.Doubts.IsEmpty || _failures.ContainsKey(one.Step))
               select $"{one.Step} never succeeded: {_failures.GetValueOrDefault(one.Step, "no life got that far")}",
        ],
        NotCompared = [.. report.NotCompared, .. survey.Hints.Select(hint => $"{hint.Key}: {hint.Value}")],
    };

    private static string DescribeFailure(LifeOutcome outcome) =>
        outcome.Lacks is { } lack ? $"the lack of {lack}"
        : ((string[])[LifeOutcome.Answer, LifeOutcome.Stuck, LifeOutcome.Status]).SelectMany(name => outcome[name])
            .FirstOrDefault(fact => fact != LifeOutcome.Accepted) is { } fact ? $"\"{fact}\"" : "no answer";
}
