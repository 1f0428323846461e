using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

/// <summary>Formats the step-by-step proof that no valid version order exists.</summary>
internal sealed class ChoiceText(KeyIndex index, OpenPairs pairs, CycleText cycles)
{
    private const int ShownSteps = 12;

    private readonly Dictionary<int, NamedTransaction> _named = [];
    private readonly Dictionary<int, int> _numberOfPair = [];

    /// <summary>
    /// Logs the anomaly that a proof establishes, named after the least severe class among its cycles.
    /// </summary>
    public void AddTo(AnomalyLog log, List<ChoiceStep> argument)
    {
        var steps = Needed(argument);
        var all = steps.SelectMany(step => step.Cycles).Select(ToCycle).ToArray();
        var name = CycleName.Of(all.Max(cycle => cycle.Class), all.Max(cycle => cycle.Level));
        log.Add(name, () => Describe(name, steps));
    }

    /// <summary>
    /// Creates an anomaly that only lists the transactions involved, for when no step-by-step proof is available.
    /// </summary>
    public static Anomaly WithoutProof(KeyIndex index, OpenPairs pairs, IReadOnlyCollection<int> involved, string name)
    {
        var transactions = involved.SelectMany(pair => new[] { pairs[pair].Likely, pairs[pair].Other }).Select(step => index.TransactionOf[step]).Distinct().Order().ToArray();
        return new Anomaly(
            name,
            $"The writes have no valid order: the order of {involved.Count} pairs of writes was not observed, and "
                + "every possible order leads to a dependency cycle.",
            TransactionText.Lines(index.Table, transactions.Take(ShownSteps)))
        {
            Operations = [.. transactions.Select(transaction => index.Table.Rows[transaction].Index)],
            Parts = TransactionText.Parts(index.Table, transactions.Take(ShownSteps)),
        };
    }

    /// <summary>Trims a proof to the final step and the steps that it depends on.</summary>
    private static List<ChoiceStep> Needed(List<ChoiceStep> argument)
    {
        var settledBy = new Dictionary<int, int>();
        var uses = new List<int>[argument.Count];
        for (var step = 0; step < argument.Count; step++)
        {
            uses[step] = [.. argument[step].PairsUsed.Select(pair => settledBy[pair])];
            settledBy[argument[step].Pair] = step;
        }

        var needed = new SortedSet<int>();
        var open = new Stack<int>([argument.Count - 1]);
        while (open.TryPop(out var step))
        {
            if (!needed.Add(step))
                continue;
            foreach (var used in uses[step])
                open.Push(used);
        }

        return [.. needed.Select(step => argument[step])];
    }

    private Anomaly Describe(string name, List<ChoiceStep> steps)
    {
        var last = pairs[steps[^1].Pair];
        var summary =
            $"The writes have no valid order: whichever of {Write(last.Likely)} and {Write(last.Other)} came first, "
                + "there is a dependency cycle.";
        var shown = steps.Take(ShownSteps - 1).Append(steps[^1]);
        foreach (var transaction in shown.SelectMany(step => step.Cycles).SelectMany(cycle => cycle).Select(edge => edge.From).Distinct().Order())
            _named.Add(transaction, new NamedTransaction(transaction, $"T{_named.Count + 1}"));
        var text = new StringBuilder();
        foreach (var transaction in _named.Values)
            text.Append($"  {transaction.Name} is {TransactionText.Line(index.Table, transaction.Transaction)}\n");
        var parts = new List<AnomalyPart>();
        for (var i = 0; i < steps.Count; i++)
        {
            if (i < ShownSteps - 1 || i == steps.Count - 1)
            {
                AppendStep(text, i + 1, steps[i]);
                parts.AddRange(PartsOf(i + 1, steps[i]));
            }
            else if (i == ShownSteps - 1)
            {
                text.Append($"  … and so on, up to ({steps.Count - 1}).\n");
            }

            _numberOfPair[steps[i].Pair] = i + 1;
        }

        return new Anomaly(
            name,
            summary,
            text.Append("  So there is no valid order.").ToString())
        {
            Operations = [.. _named.Keys.Select(transaction => index.Table.Rows[transaction].Index)],
            Key = TransactionText.KeyAt(index.Table, last.Likely),
            Parts = [.. parts],
        };
    }

    private void AppendStep(StringBuilder text, int number, ChoiceStep step)
    {
        var claim = Claim(step.Pair, step.IsLikely);
        text.Append(step.Kind switch
        {
            ChoiceStepKind.Deduced => $"  ({number}) {claim}. Otherwise:\n",
            ChoiceStepKind.Supposed => $"  ({number}) Suppose that {claim}.\n",
            ChoiceStepKind.Concluded =>
                $"  ({number}) {claim}, because ({_numberOfPair.GetValueOrDefault(step.Pair)}) leads to a "
                    + "contradiction:\n",
            _ => $"  ({number}) Neither write can come first:\n",
        });
        for (var i = 0; i < step.Cycles.Count; i++)
        {
            if (step.Cycles.Count > 1)
                text.Append($"    if {Claim(step.Conflict, isLikely: i == 0)}:\n");
            foreach (var edge in step.Cycles[i])
                text.Append($"      {Name(edge.From)} is before {Name(edge.To)} ({CycleText.Short(edge.Dependency)}): {Reason(edge, step)};\n");
        }
    }

    /// <summary>
    /// Creates a diagram section for each cycle of a proof step, headed by the assumption that causes it.
    /// </summary>
    private IEnumerable<AnomalyPart> PartsOf(int number, ChoiceStep step) => step.Cycles.Select((cycle, i) =>
    {
        var condition = step.Cycles.Count > 1 ? $"if {Claim(step.Conflict, isLikely: i == 0)}" : $"unless {Claim(step.Pair, step.IsLikely)}";
        return new AnomalyPart(
            $"({number}) {condition}:",
            [.. cycle.Select(edge => $"{Name(edge.From)} is {TransactionText.Line(index.Table, edge.From)}")],
            [.. cycle.Select(edge => $"{CycleText.Short(edge.Dependency)}: {Reason(edge, step)}")]);
    });

    private string Reason(ChoiceEdge edge, ChoiceStep step)
    {
        if (edge.Pair == ChoiceEdge.Known)
            return cycles.Explain(_named[edge.From], _named[edge.To], edge.Dependency);
        var pair = pairs[edge.Pair];
        var isLikely = index.TransactionOf[pair.Other] == edge.To;
        var because = edge.Pair == step.Conflict ? "then" : $"by ({_numberOfPair.GetValueOrDefault(edge.Pair)})";
        return edge.Dependency.IsAnti
            ? $"{Name(edge.From)} read {Value(pair.Earlier(isLikely))}, which {because} came before {Write(pair.Later(isLikely))}"
            : $"{because} {Claim(edge.Pair, isLikely)}";
    }

    private string Claim(int pair, bool isLikely) => $"{Write(pairs[pair].Earlier(isLikely))} came before {Write(pairs[pair].Later(isLikely))}";

    /// <summary>Formats a write, such as <c>T1's x = 5</c>, or <c>#3's x = 5</c> before labels are assigned.</summary>
    private string Write(int step) => $"{Name(index.TransactionOf[step])}'s {Value(step)}";

    private string Value(int step) => $"{TransactionText.KeyAt(index.Table, step)} = {TransactionText.ValueAt(index.Table, step)}";

    private string Name(int transaction) => _named.TryGetValue(transaction, out var named) ? named.Name : TransactionText.Name(index.Table, transaction);

    private static Cycle ToCycle(List<ChoiceEdge> edges) => new([.. edges.Select(edge => edge.From)], [.. edges.Select(edge => edge.Dependency)]);
}
