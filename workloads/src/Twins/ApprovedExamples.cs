using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Finds out whether the example of each approved reply still shows its change. It is thread-safe.</summary>
/// <remarks>
/// The requests that a line holds are sent first. A line without them, such as that of an admin call's refusal, can
/// only be recognized when the tables happen to send its last request.
/// </remarks>
internal sealed partial class ApprovedExamples(ImmutableArray<ApprovalLine> lines)
{
    private const int MaxTrials = 3, ComparedLength = 80;

    /// <summary>For the key of each line whose requests both builds have answered, whether they differed.</summary>
    private readonly ConcurrentDictionary<string, bool> _sent = new(StringComparer.Ordinal);

    /// <summary>For the example of each line without requests, whether it was compared.</summary>
    private readonly ConcurrentDictionary<string, bool> _watched = new(
        lines.Where(line => line is { Protocol: not null, Requests: null }).Select(line => Generalize(line.Example))
            .Distinct(StringComparer.Ordinal).Select(example => KeyValuePair.Create(example, false)),
        StringComparer.Ordinal);

    /// <summary>The keys of the approvals that still apply, because their example gave the approved change.</summary>
    public IEnumerable<string> Shown => _sent.Where(one => one.Value).Select(one => one.Key);

    [GeneratedRegex("tw[0-9]{7}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Namespace { get; }

    public async Task SendAsync(TwinPair pair, IReadOnlyList<RequestTable> tables, CancellationToken stop)
    {
        foreach (var line in lines)
        {
            if (ExampleRequests.Parse(line, tables) is not { } sequence)
                continue;
            for (var count = 0; count < MaxTrials && !_sent.GetValueOrDefault(line.Key); count++)
            {
                var trial = await pair.SendAsync(sequence, stop);
                if (trial.HasLoss || trial.Comparable < sequence.Requests.Length)
                    break;
                _sent[line.Key] = Shows(line, new(trial, sequence.Requests.Length - 1));
            }

            if (sequence.Route != Route.Direct || TwinSchedule.IsLarge(sequence))
                await pair.DiscardAsync(sequence.Route);
        }
    }

    public void Count(Trial trial)
    {
        foreach (var reply in trial.Baseline.Take(_watched.IsEmpty ? 0 : trial.Comparable).Where(one => !one.IsUnsent))
            Mark(ReplyChange.NameExample(trial.Sequence.Table.Protocol, reply.Sent));
    }

    public void CountRace(RequestSequence race) => Mark($"{race.Table.Protocol}: {race.Requests[^1].Name}");

    public TwinReport AddTo(TwinReport report) => report with
    {
        ShownExamples = [.. Shown.Order(StringComparer.Ordinal)],
        ExpiredExamples = [.. report.ExpiredExamples, .. lines.Where(HasExpired(report)).Select(line => line.Key)],
    };

    private static bool Shows(ApprovalLine line, Suspect example) => example.Trial.Differs(example.At)
        && (line.Direction is not (Direction.Looser or Direction.Stricter) || example.Direction == line.Direction)
        && (line.Protocol != RequestTable.Admin || ReplyChange.CreateLine(example, again: null).Digest == line.Digest);

    /// <summary>Leaves out what varies between comparisons: the namespace, and the digest of a long request.</summary>
    private static string Generalize(string example) =>
        Namespace.Replace(ApprovalLine.Clean(example), "") is var text && text.Length > ComparedLength
            ? text[..ComparedLength]
            : text;

    /// <summary>A watched request may have met another state, so no other reply may have its change either.</summary>
    private Func<ApprovalLine, bool> HasExpired(TwinReport report) => line => line.Requests is not null
        ? _sent.TryGetValue(line.Key, out var isShown) && !isShown
        : line.Protocol is not null && _watched[Generalize(line.Example)] && report.Doubts.IsEmpty
            && !report.Differences.Any(one => one.Line?.IsSameChange(line) == true);

    private void Mark(string example) =>
        _watched.TryUpdate(Generalize(example), newValue: true, comparisonValue: false);
}
