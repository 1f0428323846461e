using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A run's history, logs and checker results, with the excuses and cached data shared by all known-issue rules.
/// </summary>
internal sealed class RunEvidence(
    RunRecord run, ImmutableArray<CheckResult> results, Func<Operation, ClientRequest> requestOf)
{
    private readonly Dictionary<string, Mechanism> _mechanisms = new(StringComparer.Ordinal);

    public RunRecord Run => run;

    public Leadership Leadership => field ??= new Leadership(run.Timeline);

    public NodeLogs Logs { get; } = new(run);

    public RequestAccount Requests => field ??= RequestAccount.Of(run, requestOf);

    /// <summary>The completed operations as they were recorded.</summary>
    public List<Attempt> Attempts => Requests.Attempts;

    /// <summary>The violations found before any known issue was applied.</summary>
    public List<Finding> Violations => field ??= [.. results.SelectMany(result => result.Violations)];

    /// <summary>The results of the checkers with the failures that are excused so far.</summary>
    public CheckResult[] Current { get; } = [.. results];

    /// <summary>The unexpected node exits, refusals to start and halts, in time order.</summary>
    public List<Finding> Stops => field ??=
    [
        .. Violations.Where(finding => MechanismOf(finding).Scope == MechanismScope.Node)
            .Concat(CauseFinder.FindHalts(run, Logs, results))
            .OrderBy(finding => finding.Time),
    ];

    /// <summary>The node-down rules of all known issues.</summary>
    public ImmutableArray<NodeDownExplanation> KnownStops { get; init; } = [];

    /// <summary>The node and time window of each snapshot install.</summary>
    public List<TriggerWindow> Snapshots => field ??= [.. TriggerEvents.FindSnapshots(this)];

    /// <summary>The nodes that a known issue has left unable to serve at the end of the run.</summary>
    public HashSet<string> LostNodes { get; } = new(StringComparer.Ordinal);

    /// <inheritdoc cref="RunRecord.ExcusedFailures"/>
    public Dictionary<long, string> ExcusedFailures { get; } = [];

    /// <summary>The completion indexes of the excused failures that leave something untested.</summary>
    public HashSet<long> Weakened { get; } = [];

    /// <summary>The run as the checkers see it with the excused failures.</summary>
    public RunRecord Excused => run with { ExcusedFailures = ExcusedFailures.ToImmutableDictionary() };

    /// <summary>The checks that known issues left without enough evidence.</summary>
    public List<Untested> NotTested { get; } = [];

    /// <summary>Computes something once for all issues, such as the stops of the nodes.</summary>
    public T GetOrCreate<T>(Func<T> create)
        where T : class =>
        Derived.From(this, inputs: null, create);

    public Mechanism MechanismOf(Finding finding) =>
        _mechanisms.GetValueOrDefault(finding.Kind)
            ?? (_mechanisms[finding.Kind] = MechanismCatalogue.Of(finding.Kind));

    /// <summary>Returns a finding's failure signature as it is before findings are grouped into causes.</summary>
    public string SignatureOf(Finding finding) => Signatures.Of(MechanismOf(finding), finding);

    /// <summary>Returns when a finding became observable. For a disk finding, that is the capture time.</summary>
    public long TimeOf(Finding finding) =>
        finding.Time
        ?? (finding.Capture is { } label
            ? TimeOfCapture(label)
            : OperationsOf(finding).Max(operation => (long?)operation.Time) ?? long.MaxValue);

    public long TimeOfCapture(string label) =>
        run.Timeline.LastOrDefault(entry => entry.Kind == RunEventKind.Capture && entry.Name == label)?.Time
        ?? long.MaxValue;

    public IEnumerable<Operation> OperationsOf(Finding finding) => finding.Operations
        .Where(index => index >= 0 && index < run.History.Count)
        .Select(index => run.History[(int)index]);
}
