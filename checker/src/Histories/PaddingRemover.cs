namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Converts a value from the form that a node stores to the form that the history records. A correctly padded canary
/// loses its padding, and any other value stays unchanged.
/// </summary>
internal delegate ReadOnlyMemory<byte> PaddingRemover(ReadOnlyMemory<byte> stored);
