namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>The classes of <see cref="Harm"/> that the <see cref="ExitTable"/> tells apart, worst first.</summary>
internal enum Severity
{
    /// <summary>Data is lost, wrong, unreadable or exposed, a key is exposed, or a nonce is reused.</summary>
    Grave,

    /// <summary>A node crashes, halts or does not serve. Unclassified violations count as this too.</summary>
    Outage,

    WrongAnswer,

    /// <summary>The builds differ, and no checker objects.</summary>
    Change,
}
