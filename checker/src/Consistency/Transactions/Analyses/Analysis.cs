using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;

/// <summary>
/// Finds transaction anomalies as Elle does: it traces each read to its write, infers each key's version order, builds
/// the dependency graph and searches it for cycles.
/// </summary>
internal abstract class Analysis(TransactionTable table, ForbiddenAnomalies forbidden, CheckBudget budget)
{
    /// <summary>The estimated working memory per transaction step, in bytes.</summary>
    private const int BytesPerStep = 40;

    private const int BytesPerTransaction = 48;

    /// <summary>
    /// Only histories with more transactions than this try the shortcut of first looking for a version order that
    /// respects real time.
    /// </summary>
    private const int FewTransactions = 200;

    private readonly bool[] _isCommitted = new bool[table.Count];

    /// <summary>The anomalies found so far, which remain valid if a limit ends the search.</summary>
    public AnomalyLog Log { get; } = new();

    /// <summary>Whether no forbidden anomaly was found but the search for this model is incomplete.</summary>
    public bool IsPartlyDecided { get; private set; }

    public int DependencyCount { get; private set; }

    protected TransactionTable Table => table;

    protected ForbiddenAnomalies Forbidden => forbidden;

    protected CheckBudget Budget => budget;

    /// <summary>
    /// For each transaction, whether it committed: it succeeded, or is indeterminate and had a write observed.
    /// </summary>
    protected bool[] IsCommitted => _isCommitted;

    /// <exception cref="UndecidedException">A limit was hit.</exception>
    public void Run()
    {
        budget.Reserve(((long)table.Steps.Length * BytesPerStep) + ((long)table.Count * BytesPerTransaction));
        var index = new KeyIndex(table);
        budget.CheckTime();
        var chains = new StepChains(table);
        MarkCommitted(Resolve(index, chains));
        budget.CheckTime();
        CheckReads(index, chains);
        budget.CheckTime();
        FindCycles(index, chains);
    }

    /// <summary>
    /// Traces each read to its write. Returns, for each transaction, whether any of its writes was read.
    /// </summary>
    protected abstract bool[] Resolve(KeyIndex index, StepChains chains);

    /// <summary>Finds the anomalies that need no dependency graph, such as aborted reads and lost updates.</summary>
    protected abstract void CheckReads(KeyIndex index, StepChains chains);

    /// <summary>Adds the data dependency edges that can be inferred at the given order level.</summary>
    protected abstract Dependencies AddDependencies(KeyIndex index, StepChains chains, EdgeList edges, OrderLevel level, CheckBudget within);

    /// <summary>Returns the known reads-from relation and version order.</summary>
    protected abstract VersionFacts FactsOf(KeyIndex index, StepChains chains);

    /// <summary>Runs additional checks that are needed only if a cycle was found.</summary>
    protected virtual void CheckAfterCycles(KeyIndex index, IDependencyProof proof)
    {
    }

    /// <summary>
    /// Aborts the check as inconclusive if a value was written twice, since reads then cannot be traced to one write.
    /// </summary>
    protected void RequireUniqueWrites(KeyIndex index, int writtenTwice)
    {
        if (writtenTwice == WriterLookup.NoWriter)
            return;
        Log.Clear();
        throw new UndecidedException(
            HistoryKinds.WrittenTwice,
            $"{TransactionText.ValueAt(table, writtenTwice)} was written twice to "
                + $"{TransactionText.KeyAt(table, writtenTwice)}, most recently by "
                + $"{CommonAnomaly.NameAt(index, writtenTwice)}, so reads cannot be traced to one write.");
    }

    private void MarkCommitted(bool[] isObserved)
    {
        for (var transaction = 0; transaction < table.Count; transaction++)
        {
            var outcome = table.Rows[transaction].Outcome;
            _isCommitted[transaction] = outcome == OperationType.Ok || (outcome == OperationType.Info && isObserved[transaction]);
        }
    }

    private void FindCycles(KeyIndex index, StepChains chains)
    {
        var isCleanSoFar = !Log.Counts.Keys.Any(forbidden.Contains);
        if (isCleanSoFar && forbidden.NeedsMoreThanCycles && forbidden.Level < OrderLevel.RealTime && table.Count > FewTransactions && HoldsInOrderOfTime(index, chains))
            return;
        var (graph, dependencies) = BuildGraph(index, chains, forbidden.Level, budget);
        var text = new CycleText(table, dependencies.Proof);
        var found = false;
        foreach (var cycle in new CycleSearch(graph, forbidden, budget).Find())
        {
            Log.Add(CycleName.Of(cycle.Class, cycle.Level), cycle.Nodes.Length, () => text.Describe(cycle));
            found = true;
        }

        if (found)
            CheckAfterCycles(index, dependencies.Proof);
        else if (isCleanSoFar && forbidden.NeedsMoreThanCycles)
            CheckBeyondCycles(index, chains, graph, dependencies);
    }

    /// <summary>
    /// Checks for anomalies that are not cycles of known dependencies, by version order search or visibility checks.
    /// </summary>
    private void CheckBeyondCycles(KeyIndex index, StepChains chains, DependencyGraph graph, Dependencies dependencies)
    {
        if (forbidden.RequiresCommitOrder)
        {
            TryOrders(index, graph, dependencies);
            return;
        }

        var facts = FactsOf(index, chains);
        if (forbidden.Contains(AnomalyName.FracturedRead))
        {
            var reads = new ExternalReads(index, facts, IsCommitted);
            new VisibilityCheck(index, reads, facts, IsCommitted, dependencies.Proof, Log, budget).Check(graph, forbidden.Contains(AnomalyName.CausalityViolation));
        }

        IsPartlyDecided = !forbidden.IsDecided && !Log.Counts.Keys.Any(forbidden.Contains) && !SatisfiesStrongerModel(index, graph, dependencies);
    }

    private (DependencyGraph Graph, Dependencies Dependencies) BuildGraph(KeyIndex index, StepChains chains, OrderLevel level, CheckBudget within)
    {
        var edges = new EdgeList(within);
        var dependencies = AddDependencies(index, chains, edges, level, within);
        if (level >= OrderLevel.Process)
            ProcessOrder.AddTo(edges, table, IsCommitted);
        DependencyCount = Math.Max(DependencyCount, edges.Count);
        within.CheckTime();
        var firstAfter = level == OrderLevel.RealTime ? RealTimeOrder.FirstAfter(table) : null;
        return (new DependencyGraph(table.Count, edges.From, edges.To, edges.Codes, firstAfter), dependencies);
    }

    /// <summary>
    /// Searches the unobserved version orders for one that the model allows, and logs an anomaly if there is none.
    /// </summary>
    private void TryOrders(KeyIndex index, DependencyGraph graph, Dependencies dependencies)
    {
        var pairs = dependencies.FindOpenPairs(forbidden.Rule != CommitRule.Snapshot) ?? new OpenPairs(index, budget);
        if (pairs.Count == 0 && forbidden.Rule != CommitRule.Prefix)
            return;
        var choices = new OrderChoices(index, graph, pairs, forbidden.Rule, budget);
        if (choices.HasOrder())
            return;
        var cycles = new CycleText(table, dependencies.Proof);
        if (forbidden.Rule == CommitRule.Prefix && CycleSearch.FindFork(graph, table.Model == TransactionModel.ListAppend, budget) is { } fork)
            Log.Add(AnomalyName.LongFork, () => cycles.Describe(fork) with { Name = AnomalyName.LongFork });
        else if (choices.FindProof() is var (involved, steps))
            new ChoiceText(index, involved, cycles).AddTo(Log, steps);
        else
            Log.Add(forbidden.FallbackAnomaly, () => ChoiceText.WithoutProof(index, pairs, choices.UnsatisfiableCore, forbidden.FallbackAnomaly));
    }

    /// <summary>
    /// Checks whether the history satisfies a stronger, fully decidable model, which implies the requested one.
    /// </summary>
    private bool SatisfiesStrongerModel(KeyIndex index, DependencyGraph graph, Dependencies dependencies)
    {
        var attempt = budget.Half();
        try
        {
            var pairs = dependencies.FindOpenPairs(forbidden.Sufficient == CommitRule.Serial) ?? new OpenPairs(index, attempt);
            return new OrderChoices(index, graph, pairs, forbidden.Sufficient, attempt).HasOrder();
        }
        catch (UndecidedException)
        {
            return false;
        }
    }

    /// <summary>
    /// Checks whether a valid order exists that also respects real time. That leaves far fewer choices, and correct
    /// stores usually have one.
    /// </summary>
    private bool HoldsInOrderOfTime(KeyIndex index, StepChains chains)
    {
        var attempt = budget.Half();
        try
        {
            var (graph, dependencies) = BuildGraph(index, chains, OrderLevel.RealTime, attempt);
            var pairs = dependencies.FindOpenPairs(forbidden.Sufficient == CommitRule.Serial) ?? new OpenPairs(index, attempt);
            return new OrderChoices(index, graph, pairs, forbidden.Sufficient, attempt).HasOrder();
        }
        catch (UndecidedException)
        {
            return false;
        }
    }
}
