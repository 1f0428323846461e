using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>
/// Checks the node's response to each probe, a targeted test of a design guarantee, and counts the correct responses.
/// Unsupported features do not affect the verdict. A refusal for the wrong reason is a violation only if it comes from
/// a safety check that runs after the probed one.
/// </summary>
internal sealed class ProbeChecker : IChecker
{
    public const string Title = "probes";

    /// <summary>
    /// The finding kind for a wrong probe outcome. The finding's signature also names the violated design guarantee.
    /// </summary>
    public const string Broken = "promise-broken";

    /// <summary>The finding kind for a refusal with an unexpected reason.</summary>
    public const string WrongReason = "wrong-refusal";

    public string Name => Title;

    /// <summary>Whether to also check the refusal reasons of nodes started after tampering.</summary>
    public bool ChecksTamperedStarts { get; init; } = true;

    public static bool AppliesTo(IEnumerable<RunEvent> timeline) =>
        timeline.Any(entry =>
            entry.Data is ProbeAnswered or KeysReported or KeyChangeAcknowledged or MemberChangeAcknowledged);

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var (findings, untested) = (new List<Finding>(), new List<Untested>());
        var kept = ImmutableSortedDictionary.CreateBuilder<string, long>(StringComparer.Ordinal);
        var starts = ChecksTamperedStarts ? ListTamperedStarts(run) : [];
        var answers = ListAnswers(run).Concat(starts).SelectMany(AddExitCode).ToList();
        foreach (var (entry, answer) in answers)
        {
            if (Probes.Find(answer.Probe) is not { } probe || IsPreempted(probe, answer)
                || (probe.IsIncidental && answer.Result == ProbeResult.Inconclusive))
            {
                continue;
            }

            var node = entry.Nodes.FirstOrDefault();
            if (answer.Result == ProbeResult.Unsupported)
            {
                untested.Add(new Untested(UntestedReason.NotApplicable, probe.Promise, answer.Answer));
            }
            else if (answer.Result == ProbeResult.Inconclusive)
            {
                var why = $"{probe.Name}: {answer.Answer}";
                untested.Add(new Untested(UntestedReason.NotReached, probe.Promise, why));
                findings.Add(
                    new(CoverageKinds.ProbeNotReached,
                        $"Not tested: {why}.")
                    { IsDoubt = true, Subject = probe.Promise });
            }
            else if (FindViolation(probe, answer, node) is { } violation)
            {
                findings.Add(violation with { Node = node, Time = entry.Time, Variant = probe.Variant });
            }
            else
            {
                kept[probe.Name] = kept.GetValueOrDefault(probe.Name) + 1;
            }
        }

        foreach (var doubt in FindHiddenGuards(answers.Where(one => !kept.ContainsKey(one.Answer.Probe))))
        {
            findings.Add(doubt);
            untested.Add(new Untested(UntestedReason.NotReached, doubt.Subject!, doubt.Message));
        }

        var verdict =
            findings.Select(one => one.IsDoubt ? Verdict.Unknown : Verdict.Invalid).Append(Verdict.Valid).Max();
        return new CheckResult(
            Name, verdict, [.. findings], kept.ToImmutable())
        { NotTested = [.. untested.Distinct()] };
    }

    private static bool IsPreempted(Probe probe, ProbeAnswered answer) =>
        probe.Reason is not null && answer.Result == ProbeResult.Refused && !probe.Allows(answer.Answer)
        && !probe.WasPassed(answer.Answer);

    /// <summary>
    /// Reports an inconclusive finding if a required probe was refused by a different safety check than the one it
    /// tests. The tested check could then be missing unnoticed.
    /// </summary>
    private static IEnumerable<Finding> FindHiddenGuards(IEnumerable<(RunEvent Entry, ProbeAnswered Answer)> answers) =>
        from one in answers.DistinctBy(one => (one.Answer.Probe, one.Answer.Result))
        let probe = Probes.Find(one.Answer.Probe)
        where probe is { MayBePreempted: false, IsExtra: false, IsIncidental: false } && IsPreempted(probe, one.Answer)
        let node = one.Entry.Nodes.FirstOrDefault()
        select new Finding(WrongReason, Describe(probe, one.Answer, node))
        {
            Node = node,
            Time = one.Entry.Time,
            Variant = probe.Variant,
            Subject = probe.Promise,
            IsDoubt = true,

            // Another check's known message is not a rewording.
            Addition = Probes.All.Any(other => other.Reason?.Contains(' ', StringComparison.Ordinal) == true
                && other.IsOwnReason(one.Answer.Answer)) ? null : probe.Reword(one.Answer.Answer),
        };

    private static string Describe(Probe probe, ProbeAnswered refusal, string? node) =>
        $"{node} refused {probe.Name}, but its reason does not match \"{probe.Reason}\": {refusal.Answer}";

    private static Finding? FindViolation(Probe probe, ProbeAnswered answer, string? node) =>
        (probe.Reason, answer.Result) switch
        {
            (null, ProbeResult.Refused) => new(Broken, $"On {node}, {probe.Name} failed: {answer.Answer}"),
            (null, _) when answer.Expected is { } expected && expected != answer.Answer =>
                new(Broken, $"On {node}, {probe.Name} gave \"{answer.Answer}\" instead of \"{expected}\"."),
            (not null, ProbeResult.Accepted) => new(Broken, $"{node} did not refuse {probe.Name}: {answer.Answer}"),
            (not null, _) when !probe.Allows(answer.Answer) =>
                new(WrongReason, Describe(probe, answer, node)),
            _ => null,
        };

    private static IEnumerable<(RunEvent, ProbeAnswered)> ListAnswers(RunRecord run)
    {
        var log = new Lazy<LoggedKeys>(() => LoggedKeys.Read(new RaftGroups(run).DefaultRun));
        var members = new Lazy<LoggedMembers>(() => LoggedMembers.Read(run));
        var hasEpochs = run.Timeline.Any(entry => entry is { Name: RunNote.WritersRegistered }
            or { Data: KeysReported { Epochs.IsEmpty: false } });
        foreach (var entry in run.Timeline)
        {
            var answer = entry.Data switch
            {
                KeysReported reply when !KeyRetirement.IsIn(run.Timeline) =>
                    hasEpochs ? log.Value.Compare(reply) : CompareWithoutEpochs(log.Value, reply),
                KeyChangeAcknowledged reply => log.Value.Compare(reply),
                MemberChangeAcknowledged reply => members.Value.Compare(reply),
                ProbeAnswered raced when RacedCalls.Decides(raced) => null,
                var other => other as ProbeAnswered,
            };
            if (answer is not null)
                yield return (entry, answer);
        }

        foreach (var answer in RacedCalls.FindAll(run).SelectMany(race => race.Check(log, members)))
            yield return answer;
    }

    /// <summary>
    /// Checks a key state reply from a build that never reports writer epochs, comparing only the other fields.
    /// </summary>
    private static ProbeAnswered CompareWithoutEpochs(LoggedKeys log, KeysReported reply)
    {
        var answer = log.Compare(reply with { Writer = null });
        return reply.Probe == Probes.ResyncReply.Name && answer.Answer == answer.Expected
            ? answer with { Result = ProbeResult.Unsupported, Answer = "its replies lack the writer registry" }
            : answer;
    }

    /// <summary>
    /// Lists as probe results the starts that nodes correctly refused after tampering. <c>RefusalChecker</c> reports
    /// nodes that crashed or started anyway.
    /// </summary>
    private static IEnumerable<(RunEvent, ProbeAnswered)> ListTamperedStarts(RunRecord run) =>
        from stop in NodeStops.Of(run)
        where stop is { Kind: NodeStopKind.Demanded, Error.IsCrash: false }
        let way = run.Timeline.Where(entry => entry.Time <= stop.Event.Time && entry.Nodes.Contains(stop.Node!))
            .Select(entry => entry.Data).OfType<NodeTampered>().LastOrDefault()?.Variant
        select (stop.Event, new ProbeAnswered(ProbeResult.Refused, stop.Error.Text)
        {
            Probe = Probes.NameStart(stop.Event.Name, way),
            ExitCode = stop.ExitCode,
        });

    private static IEnumerable<(RunEvent Entry, ProbeAnswered Answer)> AddExitCode(
        (RunEvent Entry, ProbeAnswered Answer) one)
    {
        yield return one;
        if (one.Answer.ExitCode is { } code)
            yield return (one.Entry,
                new(ProbeResult.Accepted, $"{code}") { Probe = Probes.ExitCode.Name, Expected = "1" });
    }
}
