namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>What a <see cref="TwinRequest"/> tests.</summary>
internal enum ComparisonScope
{
    /// <summary>Only lives, which need no base build.</summary>
    Lives,

    /// <summary>The answers of one build, encrypted against clear.</summary>
    Encryption,

    /// <summary>The answers of two builds, and with the admin table also their lives.</summary>
    Builds,
}
