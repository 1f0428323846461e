namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>What a <see cref="JournalRecord.Sighting"/> is, the worst first.</summary>
internal enum SightingKind
{
    /// <summary>A violation that was found, and has yet to be ruled on.</summary>
    Harm,

    Crash,

    /// <summary>A node has ended with an error, as many steps demand.</summary>
    Exit,
}
