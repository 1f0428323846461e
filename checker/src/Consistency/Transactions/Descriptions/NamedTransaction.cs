namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;

/// <summary>A transaction and its label in an explanation, such as <c>T1</c>.</summary>
internal readonly record struct NamedTransaction(int Transaction, string Name);
