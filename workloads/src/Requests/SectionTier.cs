namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>When a section is sent. The start of its name decides that.</summary>
internal enum SectionTier
{
    /// <summary>First, and one sequence at a time. Approved changes mostly have their examples from these.</summary>
    Core,

    /// <summary><c>more/NAME</c>: next, and beside each other.</summary>
    More,

    /// <summary><c>nightly/NAME</c>: only if everything is sent.</summary>
    Nightly,
}
