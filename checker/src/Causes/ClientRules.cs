using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Groups the anomalies that clients saw by their explanation, whichever checker found them.</summary>
internal sealed class ClientRules(RunRecord run, List<Clue> clues)
{
    /// <summary>How long a deposed leader may take to learn of its successor, in nanoseconds.</summary>
    private const long StepDownTime = 3_000_000_000;
    private const long SameMoment = 1_000_000_000;

    /// <summary>The faults that take the leadership from a node while it keeps running.</summary>
    private readonly ImmutableArray<Period> _depositions = [.. Period.Faults(run.Timeline).Where(fault => Describe(fault) is not null)];

    private readonly Leadership _leadership = new(run.Timeline);

    public void Apply()
    {
        FollowForeignReplies();
        FindTornTransactions();
        FindLostAppends();
        NameWorkloads();
        FollowStrongestOfKey(strongest => strongest.Mechanism.Name is MechanismCatalogue.WriteTwice or MechanismCatalogue.WriteLost);
        FindDeposedLeaders();
        FollowRepeatedWrites();
        FollowReplicas();
        FollowStrongestOfKey(_ => true);
        FollowWorkload();
    }

    private static string? Describe(Period fault) =>
        fault.Does(FaultActions.Pauses) ? "its pause"
        : fault.Does(FaultActions.Partitions) ? "its partition"
        : fault.Does(FaultActions.TransfersLeadership) ? "it handed over its leadership"
        : null;

    /// <summary>
    /// Checks whether an anomaly could be the fault of the node that served a read. Lost, repeated and wrongly applied
    /// writes do not count.
    /// </summary>
    private static bool IsWrongRead(Clue clue) =>
        MechanismCatalogue.Rank(clue.Mechanism) > MechanismCatalogue.Rank(MechanismCatalogue.Of(HistoryKinds.LostWrite));

    /// <summary>
    /// Checks whether a finding comes from a register checker or a disk check, both of which examine plain registers.
    /// </summary>
    private static bool IsOfRegisters(Clue clue) => clue.Checker is "linearizable" or "durable" || clue.Finding.Capture is not null;

    private List<Clue> FindUnexplained() => clues.FindAll(clue => clue.Mechanism.Scope == MechanismScope.Key && clue.IsViolation && !clue.IsExplained);

    /// <summary>
    /// Returns the fault that may have just taken leadership from the node that handled an operation, or null.
    /// </summary>
    private Period? FindDeposition(Operation operation) =>
        _depositions.LastOrDefault(fault =>
            fault.Covers(operation.Time, StepDownTime) && Deposes(fault, operation.Node));

    /// <summary>
    /// Checks whether a fault could have taken the leadership from a node. For a leadership transfer, the node must
    /// have been a possible leader when the fault began, because the fault's target may be the new leader.
    /// </summary>
    private bool Deposes(Period fault, string? node) => !NodeStops.HasSpoiltDisk(run, node, fault.End ?? long.MaxValue)
        && (fault.Does(FaultActions.TransfersLeadership) && _leadership.IsKnown
            ? _leadership.MayLead(node, fault.Begin)
            : fault.Nodes.Contains(node ?? ""));

    /// <summary>
    /// Attributes all client anomalies to a reply that reached the wrong client, if there is one, because the history
    /// is then unreliable.
    /// </summary>
    private void FollowForeignReplies()
    {
        if (clues.Find(clue => clue.IsViolation && clue.Mechanism.Name == MechanismCatalogue.ForeignReply)
            is not { } root)
            return;
        var differences = clues.Where(clue => clue.Mechanism.Name.EndsWith("-incompatible", StringComparison.Ordinal));
        foreach (var clue in FindUnexplained().Concat(differences))
            clue.Follow(root);
    }

    /// <summary>
    /// Groups under one cause the anomalies of transactions that committed in only some Raft groups. Such a transaction
    /// loses writes, or repeats them when retried.
    /// </summary>
    private void FindTornTransactions()
    {
        if (!run.Timeline.Any(happened => happened.Data is GroupLeaderSeen) || FindUnexplained().Find(IsNotAtomic) is not { } root)
            return;
        var keys = TornTransactions.FindKeys(run.History);
        if (keys.Count == 0)
            return;
        foreach (var clue in FindUnexplained().Where(clue => IsNotAtomic(clue) || keys.Contains(clue.Finding.Key ?? "")))
            clue.Follow(root);
        root.Title = "transactions took effect in part";

        static bool IsNotAtomic(Clue clue) => clue.Mechanism.Name == MechanismCatalogue.NotAtomic;
    }

    /// <summary>
    /// Reports a transaction anomaly as a lost write if one of its keys has an acknowledged append that the last reads
    /// lack.
    /// </summary>
    private void FindLostAppends()
    {
        var cycles = FindUnexplained().FindAll(clue =>
            clue.Mechanism.Name != MechanismCatalogue.WriteTwice
            && clue.Operations.Any(operation => operation.Function == FunctionName.Txn));
        if (cycles.Count == 0)
            return;
        var lost = LostAppends.Find(run.History, read => FindDeposition(read) is null);
        var proofs = new Dictionary<string, Clue>(StringComparer.Ordinal);
        foreach (var clue in cycles)
        {
            if (clue.Operations.SelectMany(LostAppends.KeysOf).FirstOrDefault(lost.ContainsKey) is not { } key)
                continue;
            if (!proofs.TryGetValue(key, out var proof))
                clues.Add(
                    proofs[key] = proof = new Clue(run, clue.Checker, lost[key], isViolation: true)
                    { IsAdded = true, Title = "an acknowledged append is lost" });
            clue.SumUp(proof);
        }
    }

    /// <summary>
    /// Adds the checker's name to the signature of an anomaly that only one non-register checker found, because the bug
    /// is then specific to that data type.
    /// </summary>
    private void NameWorkloads()
    {
        foreach (var group in FindUnexplained().GroupBy(clue => clue.Signature, StringComparer.Ordinal).Select(group => group.ToList()).ToList())
        {
            if (!group.Exists(clue => IsOfRegisters(clue) || clue.Checker != group[0].Checker))
                group.ForEach(clue => clue.Signature = Signatures.Join(clue.Signature, clue.Checker));
        }
    }

    /// <summary>
    /// Attributes the anomalies of each key to its highest-ranked one. For example, a repeated write also causes stale
    /// reads.
    /// </summary>
    private void FollowStrongestOfKey(Predicate<Clue> explains)
    {
        foreach (var key in FindUnexplained().Where(clue => clue.Finding.Key is not null).GroupBy(clue => clue.Finding.Key, StringComparer.Ordinal))
        {
            var strongest = key.MinBy(clue => MechanismCatalogue.Rank(clue.Mechanism))!;
            foreach (var clue in key.Where(clue => explains(strongest) && clue.Mechanism.Name != strongest.Mechanism.Name))
                clue.Follow(strongest);
        }
    }

    /// <summary>
    /// Reports wrong reads from a recently deposed leader as stale reads. Applies only if they make up at least half of
    /// all wrong reads.
    /// </summary>
    private void FindDeposedLeaders()
    {
        var wrong = FindUnexplained().FindAll(clue => IsWrongRead(clue) && clue.Finding.Capture is null);
        var stale = (
            from clue in wrong
            let read = clue.Operations.Where(operation => IsRead(operation) && FindDeposition(operation) is not null)
                .MaxBy(operation => operation.Time)
            where read is not null
            select (Clue: clue, read.Node, Fault: FindDeposition(read)!)).ToList();

        // Where most wrong reads happen at other times, these are just some of them.
        if (stale.Count == 0 || stale.Count * 2 < wrong.Count)
            return;
        var isOneEvent = stale.TrueForAll(read => read.Node == stale[0].Node && read.Fault.Name == stale[0].Fault.Name);
        var title = isOneEvent
            ? $"stale reads through {stale[0].Node} just after {Describe(stale[0].Fault)}"
            : "stale reads through a node just after it lost its leadership";
        var proof = stale.Select(read => read.Clue).FirstOrDefault(clue => clue.Mechanism.Name == MechanismCatalogue.StaleRead);
        foreach (var (clue, node, _) in stale)
        {
            (clue.Signature, clue.Title, clue.Node) = (Signatures.Join(MechanismCatalogue.StaleRead, "deposed leader"), title, node);
            if (proof is not null && clue.Mechanism.Name != MechanismCatalogue.StaleRead)
                clue.Follow(proof);
        }

        // A disk is compared with the last read of its key, so a stale read makes a correct row look outdated.
        foreach (var clue in FindUnexplained().Where(clue => clue.Finding.Kind == ReplicaKinds.StaleValue && clue.Operations.Any(IsDeposedRead)))
            clue.SumUp(proof ?? stale[0].Clue);

        bool IsDeposedRead(Operation operation) =>
            ReadingCalls.OnlyReads(operation.Function, operation.Value) && FindDeposition(operation) is not null;

        static bool IsRead(Operation operation) =>
            operation.Type == OperationType.Ok && ReadingCalls.OnlyReads(operation.Function, operation.Value);
    }

    /// <summary>
    /// Blames wrong reads of other data types on a register write that was applied twice, since the disks can prove
    /// duplicates only for registers. The misread key must have been written through the same node within a second of
    /// the duplicate.
    /// </summary>
    private void FollowRepeatedWrites()
    {
        var proofs = FindUnexplained().FindAll(clue => clue.Mechanism.Name == MechanismCatalogue.WriteTwice && IsOfRegisters(clue));
        if (proofs.Count == 0)
            return;
        var repeated = proofs.SelectMany(clue => clue.Operations).ToList();
        var keys = run.History
            .Where(write => write.Type == OperationType.Invoke && !ReadingCalls.OnlyReads(write.Function, write.Value))
            .Where(write => repeated.Exists(other => other.Node == write.Node && Math.Abs(other.Time - write.Time) <= SameMoment))
            .Select(write => write.Key)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var clue in FindUnexplained().Where(clue =>
            IsWrongRead(clue) && !IsOfRegisters(clue) && clue.Finding.Key is { } key && keys.Contains(key)))
            clue.Follow(proofs[0]);
    }

    /// <summary>
    /// If replicas diverged, records that as the cause of the client anomalies, except lost or repeated writes.
    /// </summary>
    private void FollowReplicas()
    {
        if (clues.Find(clue => clue.Mechanism.Scope == MechanismScope.Replicas && clue.IsViolation) is not { } replicas)
            return;
        foreach (var clue in FindUnexplained().Where(clue =>
            clue.Mechanism.Name is not (MechanismCatalogue.WriteTwice or MechanismCatalogue.WriteLost)))
            clue.Follow(replicas);
    }

    /// <summary>
    /// Attributes a generic linearizability violation to a more specific finding of the same checker.
    /// </summary>
    private void FollowWorkload()
    {
        var open = FindUnexplained();
        foreach (var clue in open.Where(clue => clue.Mechanism.Name == MechanismCatalogue.NotLinearizable))
        {
            if (open.Find(other => other.Checker == clue.Checker && other.Mechanism.Name != clue.Mechanism.Name) is { } reason)
                clue.Follow(reason);
        }
    }
}
