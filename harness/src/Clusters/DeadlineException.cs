namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Thrown when a <see cref="Deadline"/> gives up work. The result of that work is unknown.</summary>
internal sealed class DeadlineException(string message) : TimeoutException(message)
{
    /// <summary>The folder with what the work had recorded, or null.</summary>
    public string? Folder { get; set; }
}
