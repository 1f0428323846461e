namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The priority of a request table section, determined by its name's prefix.</summary>
internal enum SectionTier
{
    /// <summary>
    /// Sections that are sent first, one request sequence at a time. They supply most examples of approved changes in
    /// behavior.
    /// </summary>
    Core,

    /// <summary>Sections named <c>more/NAME</c>, which are sent concurrently after the core ones.</summary>
    More,

    /// <summary>Sections named <c>nightly/NAME</c>, which are sent only in a full comparison.</summary>
    Nightly,
}
