namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Oracles;

/// <summary>Which transactions one may see.</summary>
internal enum Visible
{
    /// <summary>Any.</summary>
    Atomic,

    /// <summary>With each those that it saw.</summary>
    Causal,

    /// <summary>All up to some moment.</summary>
    Prefix,

    /// <summary>With each those that it saw, and all that wrote one of its keys.</summary>
    WithoutConflict,
}
