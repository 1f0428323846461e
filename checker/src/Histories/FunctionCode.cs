namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>The operation names with fixed ids in every <see cref="CallTable"/>. Other names get higher ids.</summary>
internal enum FunctionCode
{
    Read,
    Write,
    Cas,
    Txn,
}
