namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>
/// Thrown when a plan cannot be read or generated. The message gives the location, cause and remedy in one line; the
/// CLI exits with code 254.
/// </summary>
internal sealed class PlanException : Exception
{
    public PlanException(string message)
        : base(message)
    {
    }

    public PlanException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
