namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Thrown when the store is unusable or a folder holds no run. The message gives the cause and remedy in one line; the
/// CLI exits with code 254.
/// </summary>
internal sealed class StoreException : Exception
{
    public StoreException(string message)
        : base(message)
    {
    }

    public StoreException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
