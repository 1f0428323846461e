namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>The build that a candidate is compared with: a column of the <see cref="ExitTable"/>.</summary>
internal enum ComparedWith
{
    /// <summary>The base of a pull request or of a fix.</summary>
    Base,

    /// <summary>The last good build of a nightly.</summary>
    LastGood,

    None,
}
