namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <param name="Time">What the stage adds to its campaign; zero if it has work only after a finding.</param>
internal sealed record StageTime(string Name, TimeSpan Time);
