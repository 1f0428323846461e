namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>
/// Provides this program's name as the user invoked it, so that suggested commands work even if it is not on the PATH.
/// </summary>
internal static class OwnCommand
{
    private const string Program = "elastickv-jepsen";

    public static string Name { get; } = Of(ReadTyped());

    /// <param name="typed">The process's <c>argv[0]</c>, which is another program when hosted, as in a test.</param>
    internal static string Of(string typed) => Path.GetFileName(typed) == Program ? typed : Program;

    private static string ReadTyped()
    {
        try
        {
            return File.ReadAllText("/proc/self/cmdline").Split('\0')[0];
        }
        catch (IOException)
        {
            return "";
        }
    }
}
