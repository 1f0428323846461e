namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>What a mechanism explains besides the findings that prove it.</summary>
internal enum MechanismScope
{
    /// <summary>Nothing.</summary>
    Itself,

    /// <summary>Everything that a weaker mechanism of this scope shows of the same key: a value that was written twice is also read stale, and hides newer ones.</summary>
    Key,

    /// <summary>What clients saw of any key: it depends on the node that answered them.</summary>
    Replicas,

    /// <summary>That the node, and without a quorum the cluster, does not serve.</summary>
    Node,

    /// <summary>Nothing, and it is explained by any node that is gone.</summary>
    Service,
}
