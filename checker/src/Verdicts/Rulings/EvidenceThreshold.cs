namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>How much evidence a kind of test must give. Cheap tests are many, so chance strikes more of them.</summary>
/// <param name="MinSightings">
/// How often the candidate must show a finding that the base lacks. Real nodes fail in streaks, which a significance
/// test alone takes for proof.
/// </param>
/// <param name="QuietTrials">The trials after a single sighting that make it "seen once".</param>
internal sealed record EvidenceThreshold(int MinSightings, int QuietTrials)
{
    public static EvidenceThreshold Step { get; } = new(MinSightings: 7, QuietTrials: 6);

    /// <summary>An admin call. Each trial needs a new cluster.</summary>
    public static EvidenceThreshold Call { get; } = new(MinSightings: 5, QuietTrials: 2);

    /// <summary>A request that ends or hangs the node, which no unchanged build does by chance.</summary>
    public static EvidenceThreshold Loss { get; } = new(MinSightings: 2, QuietTrials: 0) { Significance = 0.25 };

    public static EvidenceThreshold Request { get; } = new(MinSightings: 16, QuietTrials: 0);

    /// <summary>A request that races itself. An outcome that is twice as frequent passes once in 190,000.</summary>
    public static EvidenceThreshold Race { get; } = new(MinSightings: 30, QuietTrials: 0);

    public static EvidenceThreshold Run { get; } =
        new(MinSightings: 1, QuietTrials: 0) { Significance = 0.02, UndecidedLevel = 1 };

    /// <summary>The allowed probability of blaming an unchanged build.</summary>
    public double Significance { get; init; } = 0.05;

    /// <summary>The p-value below which a far higher rate than the base's leaves a finding undecided.</summary>
    public double UndecidedLevel { get; init; } = 0.05;
}
