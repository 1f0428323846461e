using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Analyses;

internal sealed class AnalysisTests
{
    private const string LongFork = "w x 1 | w y 1 | r x 1; r y nil | r x nil; r y 1";
    private const string WriteSkew = "r x nil; w y 1 | r y nil; w x 1";

    [TestCase("serializable", 200, "Data graph, serial order")]
    [TestCase("serializable", 201, "RealTime graph, serial order")]
    [TestCase("snapshot-isolation", 201, "RealTime graph, snapshots")]
    [TestCase("read-committed", 201, "Data graph")]
    [TestCase("cursor-stability", 1, "Data graph, versions, snapshots")]
    [TestCase("update-serializable", 1, "Data graph, versions, serial order")]
    public void Only_required_analyses_run_and_long_histories_try_real_time_order_first(string consistency, int transactions, string expected) =>
        Assert.That(new Watched(consistency, transactions).Work(), Is.EqualTo(expected));

    [Test]
    public void No_order_is_tried_once_a_read_is_wrong() => Assert.That(new Watched("serializable", 201) { HasGarbage = true }.Work(), Is.EqualTo("Data graph"));

    [Test]
    public void The_requested_model_is_tried_if_the_real_time_attempt_times_out() =>
        Assert.That(new Watched("serializable", 201) { GivesUp = true }.Work(), Is.EqualTo("RealTime graph, serial order, Data graph, serial order"));

    [Test]
    public void A_model_that_requires_real_time_order_is_tried_only_once() =>
        Assert.That(() => new Watched("strict-serializable", 201) { GivesUp = true }.Work(), Throws.TypeOf<UndecidedException>());

    [Test]
    public void A_timeout_on_a_stronger_model_leaves_the_result_partly_decided([Values] bool givesUp)
    {
        var analysis = new Watched("cursor-stability", 1) { GivesUp = givesUp };

        analysis.Run();

        Assert.That(analysis.IsPartlyDecided, Is.EqualTo(givesUp));
    }

    [TestCase(LongFork, "cursor-stability", true)]
    [TestCase(LongFork, "read-atomic", false)]
    [TestCase(WriteSkew, "cursor-stability", false)]
    [TestCase(WriteSkew, "update-serializable", true)]
    [TestCase("r x nil; w y 1; w z 1 | r y nil; w x 1; w z 2", "cursor-stability", true)]
    [TestCase("w x 1; w y 1 | r x 1; r y nil", "ROLA", false)]
    public void A_model_is_partly_decided_if_nothing_is_found_and_no_stronger_one_holds(string history, string consistency, bool expected) =>
        Assert.That(InTurn.Analysed(history, consistency).IsPartlyDecided, Is.EqualTo(expected));

    [Test]
    public void Writes_without_an_order_are_found_in_a_long_history_too()
    {
        var script = new TransactionScript().Ok(0, 1, "r x []; append y 1; append z 1").Ok(0, 1, "r y []; append x 1; append z 2");
        for (var i = 0; i < 200; i++)
            script.Ok(2, 3, "r other []");
        var analysis = new AppendAnalysis(TransactionTable.Of(TransactionModel.ListAppend, script.ToEvents()), InTurn.ForbiddenBy("snapshot-isolation"), InTurn.Budget());

        analysis.Run();

        Assert.That(InTurn.Named(analysis.Log.Kept), Is.EqualTo("G-single-item 2 3"));
    }

    [Test]
    public void Real_time_order_is_ignored_by_models_that_do_not_require_it() => Assert.That(InTurn.Analysed("w x 1 | r x nil", "prefix").Log.Counts, Is.Empty);

    [TestCase("append x 1 | r x []", 1)]
    [TestCase("info append x 1 | r x []", 0)]
    [TestCase("info append x 1 | r x [1]", 1)]
    public void An_unread_indeterminate_transaction_adds_no_dependencies(string history, int expected) =>
        Assert.That(InTurn.Analysed(history, "serializable").DependencyCount, Is.EqualTo(expected));

    [Test]
    public void A_lost_update_is_not_taken_for_the_long_fork_beside_it() => Assert.That(
        InTurn.Named(InTurn.Analysed("r z []; append z 1 | r z []; append z 2 | append x 1 | append y 1 | r x [1]; r y [] | r x []; r y [1]", "prefix").Log.Kept),
        Is.EqualTo("lost-update 1 3, long-fork 5 7 9 11"));

    /// <summary>An analysis of transactions that have nothing to do with each other, which notes what it is asked for.</summary>
    private sealed class Watched(string consistency, int transactions)
        : Analysis(InTurn.Table(InTurn.Times(transactions, _ => "r x nil")), InTurn.ForbiddenBy(consistency), InTurn.Budget())
    {
        private readonly List<string> _work = [];
        private int _attempts;

        public bool HasGarbage { get; init; }

        /// <summary>Whether the first attempt at an order hits a limit.</summary>
        public bool GivesUp { get; init; }

        public string Work()
        {
            Run();
            return string.Join(", ", _work);
        }

        protected override bool[] Resolve(KeyIndex index, StepChains chains) => new bool[Table.Count];

        protected override void CheckReads(KeyIndex index, StepChains chains)
        {
            if (HasGarbage)
                Log.Add(AnomalyName.GarbageRead, () => new Anomaly(AnomalyName.GarbageRead, "", ""));
        }

        protected override Dependencies AddDependencies(KeyIndex index, StepChains chains, EdgeList edges, OrderLevel level, CheckBudget within)
        {
            _work.Add($"{level} graph");
            return new Dependencies(new TrustingProof(), isSerial =>
            {
                _work.Add(isSerial ? "serial order" : "snapshots");
                return GivesUp && _attempts++ == 0 ? throw new UndecidedException("time-limit", "Too long.") : null;
            });
        }

        protected override VersionFacts FactsOf(KeyIndex index, StepChains chains)
        {
            _work.Add("versions");
            return new VersionFacts(_ => RegisterSources.Initial, (_, _) => false);
        }
    }
}
