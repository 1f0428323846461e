namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>The interning tables for a history's function, key and node names.</summary>
internal sealed class CallNames
{
    public NameTable Functions { get; } = new(FunctionName.Read, FunctionName.Write, FunctionName.Cas, FunctionName.Txn);

    public NameTable Keys { get; } = new();

    public NameTable Nodes { get; } = new();
}
