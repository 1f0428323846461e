using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Records.Trends;

/// <summary>Groups runs that should have the same outcome, by scenario or name and planted defect.</summary>
internal static class RunKind
{
    public static string Of(RunOutline run)
    {
        var name = run.Scenario ?? run.Folder.Split('/')[0];
        return run.Defect is { } defect ? $"{name} with {defect}" : name;
    }
}
