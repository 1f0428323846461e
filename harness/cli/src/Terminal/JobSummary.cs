namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>The file that GitHub Actions shows on the page of a job.</summary>
internal static class JobSummary
{
    private const string Variable = "GITHUB_STEP_SUMMARY";

    /// <summary>Appends to the GitHub Actions job summary, if any. A write failure is only reported.</summary>
    public static async Task AppendAsync(string markdown, TextWriter output)
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } page)
            return;
        try
        {
            await File.AppendAllTextAsync(page, markdown);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            output.WriteLine($"The job summary was not written; check {Variable}: {e.Message}");
        }
    }
}
