using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Keeps requests for this machine away from the caller's proxy, as Go does and .NET does not.</summary>
internal sealed class LoopbackBypass(IWebProxy proxy) : IWebProxy
{
    public ICredentials? Credentials { get => proxy.Credentials; set => proxy.Credentials = value; }

    public static bool IsNeeded =>
        Environment.GetEnvironmentVariables().Keys.Cast<string>().Any(ChildEnvironment.IsProxyVariable);

    public static void Install()
    {
        HttpClient.DefaultProxy = new LoopbackBypass(HttpClient.DefaultProxy);

        // The AWS SDK and the programs of scenarios read the variables themselves.
        string[] names = ["no_proxy", "NO_PROXY"];
        var listed = names.Select(Environment.GetEnvironmentVariable).FirstOrDefault(list => list is { Length: > 0 });
        var extended = listed == "*" ? listed : $"{listed},127.0.0.1,localhost".TrimStart(',');
        foreach (var name in names)
            Environment.SetEnvironmentVariable(name, extended);
    }

    public Uri? GetProxy(Uri destination) => destination.IsLoopback ? null : proxy.GetProxy(destination);

    public bool IsBypassed(Uri host) => host.IsLoopback || proxy.IsBypassed(host);
}
