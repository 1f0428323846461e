using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>
/// Checks that on every key each operation appears to take effect atomically between its invocation and completion. An
/// <c>info</c> operation may take effect at any later time or never; a <c>fail</c> never does. The verdict is unknown
/// if no read completed, a limit is reached, or the model does not support an operation.
/// </summary>
/// <remarks>
/// <see cref="Partitioner"/> splits the history by key. The keys are checked in parallel, first by the model's
/// polynomial-time procedures and then by backtracking search. The smallest invalid key is reduced to a short proof.
/// </remarks>
/// <param name="model">Defaults to a register.</param>
internal sealed class LinearizabilityChecker(LinearizableModel? model = null, SearchLimits? limits = null, TimeProvider? clock = null) : IChecker
{
    private static readonly TimeSpan TimeToExplain = TimeSpan.FromSeconds(3);

    /// <summary>The shorter explanation time limit for large partitions, where more time rarely helps.</summary>
    private static readonly TimeSpan TimeToExplainMany = TimeSpan.FromSeconds(1);
    private const int LargePartitionCalls = 500;

    private readonly LinearizableModel _model = model ?? LinearizableModel.Register();

    public string Name => "linearizable";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        CallTable table;
        try
        {
            table = CallTable.Pair(run.History);
        }
        catch (MalformedHistoryException e)
        {
            return Unknown(new Finding(HistoryKinds.MalformedHistory, e.Message));
        }

        return CheckAndExplain(table, cancellationToken);
    }

    /// <summary>Whether to stop at the first non-linearizable key and skip the rest.</summary>
    public bool StopsAtProof { get; init; }

    /// <summary>Checks calls that are already paired, without building an explanation.</summary>
    public CheckResult Check(CallTable table, CancellationToken cancellationToken) => Decide(table, StartBudget(cancellationToken)).Result;

    /// <summary>Checks paired calls, and explains the non-linearizable key with the fewest calls.</summary>
    /// <param name="decided">Receives the result before the explanation is built.</param>
    public CheckResult CheckAndExplain(CallTable table, CancellationToken cancellationToken, Action<CheckResult>? decided = null)
    {
        var budget = StartBudget(cancellationToken);
        var (result, wrong) = Decide(table, budget);
        decided?.Invoke(result);
        return wrong is null ? result : Explain(result, wrong.Value, budget.ShortenTo(wrong.Value.Partition.Count < LargePartitionCalls ? TimeToExplain : TimeToExplainMany));
    }

    /// <summary>Replaces the partition's finding with a minimized proof, and attaches its text and picture.</summary>
    private CheckResult Explain(CheckResult result, (Partition Partition, Finding? Finding) wrong, SearchBudget budget)
    {
        var proof = new LinearizabilityExplainer(_model, budget).Prove(wrong.Partition);

        // If a single call is invalid on its own, the original finding is more informative.
        var isTold = proof is { Core.Count: 1, Pattern: null } && wrong.Finding?.Operations.Contains(proof.Core.Full(0).Index) == true;
        var proven = isTold ? wrong.Finding! : ProofFinding.Of(proof);
        if (wrong.Finding is { Subject: not null } named)
            proven = proven with { Subject = named.Subject, Message = named.Message, Wrong = named.Wrong };
        return result with
        {
            Findings = [proven, .. result.Findings.Where(finding => !ReferenceEquals(finding, wrong.Finding))],
            Explanation = new Explanation(new ProofText(proof).Write(), ProofPicture.Draw(proof)),
        };
    }

    private (CheckResult Result, (Partition Partition, Finding? Finding)? Wrong) Decide(CallTable table, SearchBudget budget)
    {
        var partitions = Split(table);
        using var judge = new PartitionScheduler(_model, budget, StopsAtProof);
        var outcomes = judge.Decide(partitions);
        var result = Summarise(table, partitions, [.. outcomes.OfType<PartitionOutcome>()]);
        var wrong = Enumerable.Range(0, partitions.Length).Where(i => outcomes[i]?.Verdict == Verdict.Invalid).ToArray();
        if (wrong.Length == 0)
            return (result, null);
        var smallest = wrong.MinBy(i => partitions[i].Count);
        return (result, (partitions[smallest], outcomes[smallest]!.Finding));
    }

    private Partition[] Split(CallTable table)
    {
        var groups = _model.HasKeysInValues ? KeyGroups.ByKeysInValues(table, _model.Accepts) : KeyGroups.ByKey(table);
        var partitions = Partitioner.Split(table, groups, _model.IsReadOnly);

        // An unknown operation without a key may have changed any key, so nothing is proven of the others.
        return partitions is [{ Key: null } keyless, _, ..] && HasUnknownCall(keyless) ? [keyless] : partitions;
    }

    private bool HasUnknownCall(Partition partition) =>
        Enumerable.Range(0, partition.Count).Any(call => !_model.Accepts(partition.Full(call)));

    private SearchBudget StartBudget(CancellationToken cancellationToken) => new(limits ?? SearchLimits.Default, clock ?? TimeProvider.System, cancellationToken);

    private CheckResult Summarise(CallTable table, Partition[] partitions, PartitionOutcome[] outcomes)
    {
        var reads = CountReads(table);
        var findings = outcomes
            .Where(outcome => outcome.Finding is not null)
            .OrderByDescending(outcome => outcome.Verdict)
            .Select(outcome => outcome.Finding!)
            .ToImmutableArray();
        var verdict = outcomes.Select(outcome => outcome.Verdict).DefaultIfEmpty(Verdict.Valid).Max();
        if (reads == 0)
        {
            verdict = verdict == Verdict.Invalid ? verdict : Verdict.Unknown;
            findings = findings.Add(new Finding(
                CoverageKinds.NoReads, "No read completed, so there is nothing to check."));
        }

        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("keys", partitions.Length)
            .Add("keys-left-out", partitions.Length - outcomes.Length)
            .Add("operations", partitions.Sum(partition => (long)partition.Count))
            .Add("reads", reads)
            .Add("keys-by-zones", outcomes.Count(outcome => outcome.Procedure == ZoneProcedure.Name))
            .Add("keys-by-search", outcomes.Count(outcome => outcome.Configurations > 0))
            .Add("configurations", outcomes.Sum(outcome => outcome.Configurations));
        return new CheckResult(Name, verdict, findings, looked);
    }

    /// <summary>Counts the successful calls that observe the state.</summary>
    private long CountReads(CallTable table)
    {
        var reads = 0L;
        var id = 0;
        for (var chunk = 0; chunk < table.Rows.ChunkCount; chunk++)
        {
            foreach (ref readonly var row in table.Rows.Chunk(chunk))
            {
                // Fast path: plain reads and writes need no call to the model.
                if (row.IsOk && row.Function != FunctionCode.Write && (row.Function == FunctionCode.Read || IsObservation(table[id])))
                    reads++;
                id++;
            }
        }

        return reads;
    }

    private bool IsObservation(in Call call) => _model.IsObservation(call) && _model.Accepts(call);

    private CheckResult Unknown(Finding finding) => new(Name, Verdict.Unknown, [finding], ImmutableSortedDictionary<string, long>.Empty);
}
