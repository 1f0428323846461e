namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The selected driver (processes or containers) and a human-readable reason.</summary>
internal sealed record DriverChoice(Driver Driver, string Why)
{
    public override string ToString() => $"driver {(Driver == Driver.Docker ? DriverRequest.Docker : DriverRequest.Process)}: {Why}";
}
