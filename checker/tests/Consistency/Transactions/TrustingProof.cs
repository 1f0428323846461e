using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

/// <summary>Takes every dependency for granted.</summary>
internal sealed class TrustingProof : IDependencyProof
{
    public string Explain(NamedTransaction earlier, NamedTransaction later, Dependency dependency) => "as is known";
}
