using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>A run loaded from its folder, which may be incomplete if the suite was killed.</summary>
internal sealed record StoredRun
{
    internal const string DeniedRemedy =
        "If another user made the run, use sudo, or take the store over: sudo chown -R \"$USER\" STORE";

    public required RunFolder Folder { get; init; }

    public required Plan Plan { get; init; }

    public required History History { get; init; }

    /// <summary>Whether the history's last line was truncated.</summary>
    public required bool TornHistory { get; init; }

    public required ImmutableArray<RunEvent> Timeline { get; init; }

    /// <summary>The captured disk images in chronological order.</summary>
    public required ImmutableArray<DiskImage> Disks { get; init; }

    public required ReadOnlyMemory<byte> Kek { get; init; }

    /// <summary>The replacement KEK; empty if there is none.</summary>
    public ReadOnlyMemory<byte> NextKek { get; init; }

    /// <summary>The data keys that a key service has unwrapped; see <see cref="UnwrappedKeys"/>.</summary>
    public ImmutableDictionary<string, byte[]> ServiceKeys { get; init; } = [];

    /// <summary>The nodes' credential for the key service; empty if there is none.</summary>
    internal ReadOnlyMemory<byte> ServiceToken { get; init; }

    /// <summary>The open known issues against which the run is checked.</summary>
    public ImmutableArray<KnownIssue> KnownIssues { get; init; } = [];

    /// <summary>Which of the known issues the build had shown when the run was first checked.</summary>
    internal Confirmations Confirmations { get; init; } = Confirmations.None;

    /// <summary>Tries a bug that is about to excuse something, and stores the result; null without a node.</summary>
    internal Func<KnownIssue, Confirmations>? Confirm { get; init; }

    /// <summary>All listed issues in order, including fixed ones; empty if unavailable.</summary>
    internal ImmutableArray<KnownIssue> ListedIssues { get; init; } = [];

    /// <summary>The issues marked as fixed, which are used only to recognize regressions.</summary>
    internal ImmutableArray<KnownIssue> FixedIssues =>
        [.. ListedIssues.ExceptBy(KnownIssues.Select(open => open.Id), issue => issue.Id, StringComparer.Ordinal)];

    /// <summary>Overrides the run's recorded <c>--accept-known</c> setting; null to keep it.</summary>
    public bool? AcceptsKnown { get; init; }

    /// <summary>The build and known-issue lists used in the replay command.</summary>
    public RunSubject Subject { get => field ?? RunSubject.In(Timeline) ?? UnrecordedSubject; init; }

    /// <summary>The tested build and date, as shown in reports.</summary>
    internal Provenance Tested => new(RunSubject.In(Timeline) is null ? [] : [Subject], Folder.TimeInName);

    /// <summary>
    /// A placeholder build for old runs that recorded none, so that their replay command does not select the reference
    /// node.
    /// </summary>
    internal static RunSubject UnrecordedSubject { get; } =
        new(RunSubject.ProcessDriver, "./elastickv") { IsNamed = true };

    /// <summary>Whether the disks were deleted after the run was checked, as campaigns do for valid runs.</summary>
    public bool IsPruned =>
        File.Exists(Folder.Verdict) && !Directory.Exists(Folder.Captures) && !Directory.Exists(Folder.Nodes)
        && Timeline.Any(happened => happened.Kind == RunEventKind.Capture);

    /// <param name="path">The folder of the run.</param>
    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="StoreException">The folder holds no run.</exception>
    /// <exception cref="PlanException">Its plan cannot be read.</exception>
    /// <exception cref="Checker.Formats.Json.MalformedInputException">Its history or timeline cannot be read.</exception>
    public static StoredRun Load(string path, ImmutableArray<Fault> faults)
    {
        try
        {
            var run = LoadWithoutKeys(path, faults);
            var token = Path.Combine(run.Folder.Root, KeyServiceHost.TokenFile);
            return run with
            {
                ServiceKeys = UnwrappedKeys.Read(Path.Combine(run.Folder.Root, UnwrappedKeys.FileName)),
                ServiceToken = File.Exists(token) ? File.ReadAllBytes(token) : [],
                Kek = File.Exists(run.Folder.Kek) ? File.ReadAllBytes(run.Folder.Kek) : [],
                NextKek = File.Exists(run.Folder.NextKek) ? File.ReadAllBytes(run.Folder.NextKek) : [],
            };
        }
        catch (UnauthorizedAccessException e)
        {
            throw new StoreException($"{e.Message} {DeniedRemedy}", e);
        }
    }

    /// <summary>
    /// Loads a run without its keys, which only its owner can read. The result can be reported on but not checked.
    /// </summary>
    internal static StoredRun LoadWithoutKeys(string path, ImmutableArray<Fault> faults)
    {
        var folder = new RunFolder(Path.GetFullPath(path));
        if (!File.Exists(folder.Plan))
        {
            throw new StoreException(File.Exists(Path.Combine(folder.Root, "order.json"))
                ? $"{path} holds no run, but a campaign: name one of the folders in its runs.jsonl."
                : $"{path} holds no run: there is no plan.json. "
                    + $"Name the folder of a run, for example {StoreLocation.Default}/latest.");
        }

        var plan = PlanFile.Read(folder.Plan, faults);
        var timeline = File.Exists(folder.Timeline) ? TimelineReader.ReadFile(folder.Timeline) : [];
        var history = File.Exists(folder.History) ? HistoryReader.ReadFile(folder.History) : new RecordedHistory(new History([]), false);
        return new StoredRun
        {
            Folder = folder,
            Plan = plan,
            History = history.History,
            TornHistory = history.TornTail,
            Timeline = timeline,
            Disks = StoredDisks.Of(folder, plan, timeline),
            Kek = ReadOnlyMemory<byte>.Empty,
            Confirmations = Confirmations.Read(folder.Confirmations),
        };
    }
}
