using Microsoft.Win32.SafeHandles;

namespace Elastickv.Node.Files;

/// <summary>
/// The primitives of durable file replacement, separated so that a test can simulate a crash after each. Errors are
/// <see cref="IOException"/>s.
/// </summary>
public interface IFileOperations
{
    /// <summary>Creates a file that must not exist, mode 0600.</summary>
    SafeFileHandle CreateExclusive(string path);

    void Write(SafeFileHandle file, ReadOnlySpan<byte> content, long offset);

    void Sync(SafeFileHandle file);

    /// <summary>Renames over the target.</summary>
    void Rename(string from, string to);

    /// <summary>Fsyncs a directory, making its entries durable.</summary>
    void SyncDirectory(string directory);

    /// <summary>Removes a file; absence is no error.</summary>
    void Delete(string path);
}
