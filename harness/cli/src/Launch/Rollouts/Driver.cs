namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The two ways to have a cluster.</summary>
internal enum Driver
{
    Process,
    Docker,
}
