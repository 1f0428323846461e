using Elastickv.Node.Codecs;
using Elastickv.Node.Files;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>The file <c>raft-engine</c> that says which engine wrote a data directory: <c>etcd</c> and a newline (spec §12.5).</summary>
public static class EngineMarker
{
    public static string FileName => DataNames.Engine;

    private static ReadOnlySpan<byte> Plain => "etcd\n"u8;

    private static ReadOnlySpan<byte> Upstream => "etcd+m1b\n"u8;

    /// <summary>Writes the marker into a new directory, or checks the one that is there.</summary>
    /// <param name="keys">The format of a new directory. Upstream has its own marker, and accepts both.</param>
    /// <exception cref="IOException">Another engine wrote the directory.</exception>
    public static void Ensure(string directory, KeyFormat keys = KeyFormat.Plain)
    {
        var path = Path.Combine(directory, FileName);
        var content = keys == KeyFormat.Upstream ? Upstream : Plain;
        if (!File.Exists(path))
            AtomicFile.Replace(FileOperations.Instance, path, content);
        else if (File.ReadAllBytes(path) is var found && !content.SequenceEqual(found) && !Plain.SequenceEqual(found))
            throw new IOException($"{path} names another raft engine");
    }
}
