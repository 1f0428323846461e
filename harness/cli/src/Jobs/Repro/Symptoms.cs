using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Tells a listed bug's own symptom from any other failure of its request file.</summary>
/// <remarks>
/// The file names symptoms after <c>not</c>, and the entry in <c>signature</c> and under <c>shows</c>. If the file
/// names none, a wrong reply to a row that it checks is the symptom. An exit must always be named.
/// </remarks>
internal sealed class Symptoms(KnownIssue bug, RequestFile file)
{
    private bool AreInFile => file.Rows.Exists(row => row.Wrong.Count > 0);

    /// <summary>Checks an exit. Which node exits first, and at which row that is noticed, is a race.</summary>
    public bool Include(NodeError exit) =>
        bug.Signature.Contains(Signatures.Join(Cause.NodeDown, exit.Signature))
        || new[] { exit.Text, exit.Signature }.Any(text => file.Rows.Exists(row => row.IsWrongExit(text))
            || Shows($"{LifeViolations.Stops}: {text}") || Shows($"{LifeViolations.PeerStops}: {text}"));

    /// <summary>Checks a violation of the protocol's model.</summary>
    public bool Include(Finding finding) => bug.Signature.IsEmpty
        ? !AreInFile
        : bug.Signature.Contains(Signatures.Join(finding.Kind, finding.Variant));

    /// <summary>Checks a wrong reply.</summary>
    /// <param name="life">For a step, the outcomes of its life, which end with its own. Otherwise empty.</param>
    public bool Include(RequestRow row, JsonNode? reply, string space, List<LifeOutcome> life)
    {
        if (row.IsWrong(reply, space))
            return true;
        if (life is not [.. var setUp, var last])
            return !AreInFile;
        var exits = last[LifeOutcome.Status].Concat(last[LifeOutcome.Peer]).Where(LifeOutcome.IsExit)
            .Select(status => status[LifeOutcome.Exits.Length..]);
        if (last[LifeOutcome.Violations].Any(Shows) || exits.Any(text => Include(new NodeError(text, text))))
            return true;
        var hasOtherEffect = (last.HasExit || last[LifeOutcome.Violations].Count > 0)
            && bug.Lives.Any(rule => !rule.Shows.IsEmpty);
        return !AreInFile && !hasOtherEffect && !setUp.Exists(step => step.HasExit || step.IsRefused);
    }

    public bool Shows(string violation) => bug.Lives.Any(rule => rule.Covers(violation));
}
