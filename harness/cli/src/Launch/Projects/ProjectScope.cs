namespace Elastickv.Jepsen.Cli.Launch.Projects;

internal enum ProjectScope
{
    /// <summary>Every command that has the option.</summary>
    Everywhere,

    /// <summary>
    /// The setting applies to <c>twins</c> and <c>campaign pull-request</c> when they are run with <c>--against</c>.
    /// </summary>
    Comparison,

    /// <summary>
    /// The setting applies only to <c>campaign gate</c>, since the other campaigns are too short to test every
    /// guarantee.
    /// </summary>
    Gate,

    NightlyAndGate,
}
