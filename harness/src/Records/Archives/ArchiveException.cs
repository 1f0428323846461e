namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Thrown when the run archive cannot be reached or used. The message is one line.</summary>
internal sealed class ArchiveException : Exception
{
    public ArchiveException(string message)
        : base(message)
    {
    }

    public ArchiveException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
