namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

internal enum StepKind : byte
{
    /// <summary>
    /// A read with an unknown result, usually because its transaction did not succeed. It constrains nothing.
    /// </summary>
    UnknownRead,

    Read,

    /// <summary>An overwrite of a register, or an append to a list.</summary>
    Write,
}
