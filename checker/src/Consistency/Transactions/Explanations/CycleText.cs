using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

/// <summary>Describes a dependency cycle: its transactions and the reason for each edge.</summary>
internal sealed class CycleText(TransactionTable table, IDependencyProof proof)
{
    private const int NamedInSummary = 8;

    public Anomaly Describe(Cycle cycle)
    {
        var named = cycle.Nodes.Select((node, i) => new NamedTransaction(node, $"T{i + 1}")).ToArray();
        return new Anomaly(
            CycleName.Of(cycle.Class, cycle.Level),
            $"{Claim(cycle)}: {Reason(cycle)}.",
            Prove(cycle, named))
        {
            Operations = [.. cycle.Nodes.Select(node => table.Rows[node].Index)],
            Parts =
            [
                new AnomalyPart(
                    "",
                    [.. named.Select(transaction => $"{transaction.Name} is {TransactionText.Line(table, transaction.Transaction)}")],
                    [.. named.Select((earlier, i) => $"{Short(cycle.Dependencies[i])}: {Explain(earlier, named[(i + 1) % named.Length], cycle.Dependencies[i])}")]),
            ],
        };
    }

    private string Claim(Cycle cycle)
    {
        var names = cycle.Nodes.Take(NamedInSummary).Select(node => TransactionText.Name(table, node)).ToArray();
        if (cycle.Nodes.Length == 2)
            return $"{names[0]} and {names[1]} would each have to come before the other";
        var more = cycle.Nodes.Length > NamedInSummary ? ", …" : "";
        return $"{string.Join(", ", names)}{more} would each have to come before the next, and the last before the first";
    }

    private static string Reason(Cycle cycle)
    {
        var order = cycle.Level switch
        {
            OrderLevel.Data => "",
            OrderLevel.Process => ", given the order within each process",
            _ => ", given real-time order",
        };
        return cycle.Class switch
        {
            CycleClass.G0 => "a cycle of write-write dependencies",
            CycleClass.G1c => "a cycle of write-write and write-read dependencies",
            CycleClass.GSingle => "a cycle in which one read missed a write",
            CycleClass.GNonadjacent => "a cycle in which several reads missed writes, no two in a row",
            _ => "a cycle in which several reads missed writes",
        } + order;
    }

    private string Prove(Cycle cycle, NamedTransaction[] named)
    {
        var text = new StringBuilder();
        foreach (var transaction in named)
            text.Append($"  {transaction.Name} is {TransactionText.Line(table, transaction.Transaction)}\n");
        for (var i = 0; i < named.Length; i++)
        {
            var (earlier, later) = (named[i], named[(i + 1) % named.Length]);
            text.Append($"  {earlier.Name} is before {later.Name} ({Short(cycle.Dependencies[i])}): {Explain(earlier, later, cycle.Dependencies[i])}.\n");
        }

        return text.Append("  So none of them can be first.").ToString();
    }

    /// <summary>Explains why one transaction precedes another, in a sentence without a full stop.</summary>
    public string Explain(NamedTransaction earlier, NamedTransaction later, Dependency dependency)
    {
        ref readonly var before = ref table.Rows[earlier.Transaction];
        ref readonly var after = ref table.Rows[later.Transaction];
        return dependency.Kind switch
        {
            DependencyKind.Process =>
                $"process {before.Process} had completed {earlier.Name} (#{before.CompleteIndex}) when it invoked {later.Name} (#{after.InvokeIndex})",
            DependencyKind.RealTime => $"{earlier.Name} had completed (#{before.CompleteIndex}) when {later.Name} was invoked (#{after.InvokeIndex})",
            _ => proof.Explain(earlier, later, dependency),
        };
    }

    /// <summary>Returns the usual abbreviation of a dependency kind, such as <c>ww</c> or <c>rw</c>.</summary>
    public static string Short(Dependency dependency) => dependency.Kind switch
    {
        DependencyKind.WriteWrite => "ww",
        DependencyKind.WriteRead => "wr",
        DependencyKind.ReadWrite => "rw",
        DependencyKind.Inferred => "ww, or a read missed a write",
        DependencyKind.Process => "process",
        _ => "realtime",
    };
}
