namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Specifies whether nodes run as local processes or Docker containers.</summary>
internal enum Driver
{
    Process,
    Docker,
}
