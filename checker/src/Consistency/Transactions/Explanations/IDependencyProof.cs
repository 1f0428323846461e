using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

/// <summary>Explains a data dependency by the values that were read and written.</summary>
internal interface IDependencyProof
{
    /// <summary>Explains why one transaction precedes another, in a sentence without a full stop.</summary>
    /// <param name="dependency">An existing data edge between them, not a process or real-time edge.</param>
    string Explain(NamedTransaction earlier, NamedTransaction later, Dependency dependency);
}
