namespace Elastickv.Jepsen.Cli.Launch.Projects;

internal enum ProjectScope
{
    /// <summary>Every command that has the option.</summary>
    Everywhere,

    /// <summary><c>twins</c> and <c>campaign pull-request</c>, with <c>--against</c>.</summary>
    Comparison,

    /// <summary><c>campaign gate</c>. The other campaigns are too short to test every promise.</summary>
    Gate,

    NightlyAndGate,
}
