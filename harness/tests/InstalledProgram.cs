namespace Elastickv.Jepsen.Harness.Tests;

/// <summary>Finds the programs that tests need on the <c>PATH</c>.</summary>
internal static class InstalledProgram
{
    public const string Redis = "redis-server", RedisDemand = "ELASTICKV_JEPSEN_NEEDS_REDIS";

    public static string RequireRedis() => Require(Redis, RedisDemand);

    /// <summary>Returns the program's path, or skips the test if it is missing.</summary>
    /// <param name="name">The program.</param>
    /// <param name="demand">The variable with which CI makes the test fail instead.</param>
    public static string Require(string name, string demand)
    {
        var program = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':')
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists);
        if (program is null && Environment.GetEnvironmentVariable(demand) is { Length: > 0 })
            Assert.Fail($"{name} is not on the PATH");
        if (program is null)
            Assert.Ignore($"{name} is not on the PATH");
        return program;
    }
}
