namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>How much evidence a kind of test must give. Cheap tests are many, so chance strikes more of them.</summary>
/// <param name="Hits">
/// How often the candidate must show a finding that the base lacks. Real nodes fail in streaks, which a significance
/// test alone takes for proof.
/// </param>
/// <param name="Patience">The trials after a single sighting that make it "seen once".</param>
internal sealed record Standard(int Hits, int Patience)
{
    public static Standard Step { get; } = new(Hits: 7, Patience: 6);

    /// <summary>An admin call. Each trial needs a new cluster.</summary>
    public static Standard Call { get; } = new(Hits: 5, Patience: 2);

    /// <summary>A request that ends or hangs the node, which no unchanged build does by chance.</summary>
    public static Standard Loss { get; } = new(Hits: 2, Patience: 0) { Significance = 0.25 };

    public static Standard Request { get; } = new(Hits: 16, Patience: 0);

    /// <summary>A request that races itself. An outcome that is twice as frequent passes once in 190,000.</summary>
    public static Standard Race { get; } = new(Hits: 30, Patience: 0);

    public static Standard Run { get; } = new(Hits: 1, Patience: 0) { Significance = 0.02, Suspicion = 1 };

    /// <summary>The allowed probability of blaming an unchanged build.</summary>
    public double Significance { get; init; } = 0.05;

    /// <summary>The p-value below which a far higher rate than the base's leaves a finding undecided.</summary>
    public double Suspicion { get; init; } = 0.05;
}
