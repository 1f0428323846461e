using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;

/// <summary>
/// Two helpers for a transaction dependency graph: one explains its data edges, and the other finds the pairs of writes
/// whose order is still unknown.
/// </summary>
/// <param name="FindOpenPairs">
/// Its argument is whether a serial order is sought. Returns null if the pairs' order is irrelevant.
/// </param>
internal sealed record Dependencies(IDependencyProof Proof, Func<bool, OpenPairs?> FindOpenPairs);
