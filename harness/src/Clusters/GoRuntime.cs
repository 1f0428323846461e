namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>What both drivers know about Go's runtime.</summary>
public static class GoRuntime
{
    /// <summary>Names the folder to which a <c>-cover</c> build writes its counters when it exits.</summary>
    public const string CoverVariable = "GOCOVERDIR";

    /// <summary>The folder of a run in which a disposed cluster has left the coverage files of its nodes.</summary>
    public const string CoverFolder = "go-coverage";

    /// <summary>What a <c>-cover</c> build prints at its start without that variable.</summary>
    internal const string CoverWarning = "GOCOVERDIR not set";

    /// <summary>The first line of a goroutine dump.</summary>
    internal const string DumpHead = "SIGQUIT: quit";

    /// <summary>How long a program may take to print its goroutines and exit.</summary>
    internal static readonly TimeSpan DumpTimeout = TimeSpan.FromSeconds(3);
}
