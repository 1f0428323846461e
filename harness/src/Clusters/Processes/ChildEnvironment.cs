namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>Gives nodes and key services the same proxy, locale, time zone and umask, whoever runs the suite.</summary>
internal static class ChildEnvironment
{
    /// <summary>
    /// A command prefix that sets a container's umask. A stricter one would hide a key file that others may read.
    /// </summary>
    public static readonly string[] UsualUmask = ["/bin/sh", "-c", "umask 022; exec \"$0\" \"$@\""];

    public static bool IsProxyVariable(string name) => name.ToUpperInvariant()
        is "HTTP_PROXY" or "HTTPS_PROXY" or "ALL_PROXY" or "GRPC_PROXY" or "VAULT_HTTP_PROXY" or "VAULT_PROXY_ADDR";

    public static void Normalize(IDictionary<string, string?> inherited)
    {
        foreach (var name in inherited.Keys.Where(name => IsProxyVariable(name) || IsLocaleVariable(name)).ToList())
            inherited.Remove(name);
        (inherited["LANG"], inherited["TZ"]) = ("C.UTF-8", "UTC");
    }

    private static bool IsLocaleVariable(string name) =>
        name == "LANGUAGE" || name.StartsWith("LC_", StringComparison.Ordinal);
}
