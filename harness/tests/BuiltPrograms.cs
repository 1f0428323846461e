using System.Reflection;

namespace Elastickv.Jepsen.Harness.Tests;

/// <summary>
/// The executables that tests start. <c>make test</c> names the folder of <c>make build</c>, whose programs are compiled
/// ahead of time and start in half the time. Otherwise they are those that were built with the tests.
/// </summary>
internal static class BuiltPrograms
{
    public static string Node => FindPublished("node")
        ?? typeof(BuiltPrograms).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .SingleOrDefault(data => data.Key == "ReferenceNode")?.Value
        ?? Path.Combine(AppContext.BaseDirectory, "elastickv-node");

    public static string Suite => FindPublished("jepsen") ?? Path.Combine(AppContext.BaseDirectory, "elastickv-jepsen");

    private static string? FindPublished(string name) =>
        Environment.GetEnvironmentVariable("ELASTICKV_JEPSEN_PROGRAMS") is { Length: > 0 } folder
            ? Path.Combine(folder, name, $"elastickv-{name}")
            : null;
}
