using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Notes every reply in which a build says that it cannot decrypt, even if its trial is a replay, is cut short or
/// cannot be compared.
/// </summary>
internal sealed class FailedDecryptions
{
    /// <summary>The first example of each reason, by protocol and reason.</summary>
    private readonly OrderedDictionary<(string Protocol, string Reason), string> _ofBase = [], _ofCandidate = [];

    public Trial Add(Trial trial)
    {
        Add(_ofBase, trial.Sequence, trial.Baseline);
        Add(_ofCandidate, trial.Sequence, trial.Candidate);
        return trial;
    }

    /// <summary>Adds a doubt for each that only the candidate has, unless a grave difference shows one.</summary>
    public TwinReport AddTo(TwinReport report)
    {
        var own = _ofCandidate.Where(one => !_ofBase.ContainsKey(one.Key)).Select(one => one.Value).ToList();
        return own is [] || report.Differences.Any(one =>
            one.Severity == Severity.Grave && DecryptionFailures.Matches(one.Candidate))
            ? report
            : report with { Doubts = report.Doubts.AddRange(own), HasUnconfirmed = true };
    }

    private static void Add(
        OrderedDictionary<(string, string), string> seen, RequestSequence sequence, List<Reply> replies)
    {
        var protocol = sequence.Table.Protocol;
        foreach (var reply in replies)
        {
            if (reply.FailedDecryption is not { } error || !(DecryptionFailures.IsCorruption(error)
                || TwinDifference.IsOfClient(protocol, reply.Sent.Operation)))
                continue;
            seen.TryAdd(
                (protocol, DecryptionSigns.Classify(error)),
                $"{protocol}: {reply.Sent.Name} cannot decrypt{sequence.Route.Description}, but not in replays: "
                    + TwinDifference.Shorten(error));
        }
    }
}
