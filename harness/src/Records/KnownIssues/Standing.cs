namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>What a listed bug's reproduction has shown on one build.</summary>
internal enum Standing
{
    Shown,

    /// <summary>It was tried, and did not show the bug.</summary>
    NotShown,

    Untried,

    /// <summary>The entry has none, or none that this build and machine can run.</summary>
    NoReproduction,
}
