namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Go runtime constants shared by the process and Docker drivers.</summary>
internal static class GoRuntime
{
    /// <summary>Names the folder to which a <c>-cover</c> build writes its counters when it exits.</summary>
    public const string CoverVariable = "GOCOVERDIR";

    /// <summary>The run subfolder that holds the nodes' coverage files once the cluster is disposed.</summary>
    public const string CoverFolder = "go-coverage";

    /// <summary>The warning that a <c>-cover</c> build prints at startup if <c>GOCOVERDIR</c> is unset.</summary>
    internal const string CoverWarning = "GOCOVERDIR not set";

    /// <summary>The first line of a goroutine dump.</summary>
    internal const string DumpHead = "SIGQUIT: quit";

    /// <summary>How long a program may take to print its goroutines and exit.</summary>
    internal static readonly TimeSpan DumpTimeout = TimeSpan.FromSeconds(3);
}
