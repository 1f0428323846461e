namespace Elastickv.Jepsen.Harness.Doctor;

internal enum Grade
{
    Good,

    /// <summary>Runs are possible with restrictions.</summary>
    Limited,

    /// <summary>A required prerequisite is absent.</summary>
    Missing,
}
