using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;

/// <summary>
/// The means to explain a graph's data dependencies and to find the write pairs that they leave unordered.
/// </summary>
/// <param name="FindOpenPairs">
/// Its argument is whether a serial order is sought. Returns null if the pairs' order is irrelevant.
/// </param>
internal sealed record Dependencies(IDependencyProof Proof, Func<bool, OpenPairs?> FindOpenPairs);
