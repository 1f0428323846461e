namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <param name="Time">
/// What the stage adds to its campaign; zero if it has work only after a finding, or fits beside the one before.
/// </param>
/// <param name="IsBeside">Whether it starts with the stage before. Its time then counts from that one's end.</param>
internal sealed record StageTime(string Name, TimeSpan Time, bool IsBeside = false);
