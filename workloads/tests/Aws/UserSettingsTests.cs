using System.Collections.Concurrent;
using System.Net;
using System.Reflection;
using System.Runtime.Loader;
using Elastickv.Jepsen.Workloads.Dynamo;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.Sqs;

namespace Elastickv.Jepsen.Workloads.Tests.Aws;

/// <summary>The SDK reads its settings once, so each case loads it anew. Every address in them is a listener of the test.</summary>
[NonParallelizable]
[Category("Slow")]
internal sealed class UserSettingsTests
{
    [Test]
    public async Task Clients_reach_the_node_and_nothing_else_whatever_the_user_has_set([Values] bool inProfile)
    {
        using var node = new CutHttpNode(isReset: false, "", "", "{}", """{"QueueUrl":"http://127.0.0.1/0/m1.fifo"}""");
        using var other = new CutHttpNode(isReset: false);
        var url = $"http://{other.Address}";
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["use_fips_endpoint"] = "true",
            ["use_dualstack_endpoint"] = "true",
            ["defaults_mode"] = "auto",
            ["retry_mode"] = "adaptive",
            ["endpoint_url"] = url,
            ["account_id_endpoint_mode"] = "required",
            ["auth_scheme_preference"] = "sigv4a",
            [inProfile ? "endpoint_discovery_enabled" : "enable_endpoint_discovery"] = "true",
        };
        var file = Path.GetTempFileName();
        await File.WriteAllLinesAsync(
            file,
            ["[profile mine]", .. settings.Where(_ => inProfile).Select(one => $"{one.Key} = {one.Value}")]);
        var variables = settings
            .Where(_ => !inProfile)
            .ToDictionary(one => $"AWS_{one.Key.ToUpperInvariant()}", one => one.Value, StringComparer.Ordinal);
        variables["AWS_EC2_METADATA_SERVICE_ENDPOINT"] = variables["http_proxy"] = variables["HTTP_PROXY"] = url;
        variables["AWS_EC2_METADATA_DISABLED"] = "false";
        variables["AWS_CONFIG_FILE"] = variables["AWS_SHARED_CREDENTIALS_FILE"] = file;
        variables["AWS_PROFILE"] = inProfile ? "mine" : "missing";

        var errors = await WithAsync(variables, url, () => CallInFreshSdkAsync(node.Address));
        File.Delete(file);

        Assert.That(errors, Is.All.Null);
        Assert.That((node.Requests, other.Requests), Is.EqualTo((4, 0)), other.Last);
    }

    private static async Task<string?[]> WithAsync(Dictionary<string, string> variables, string proxyUrl, Func<Task<string?[]>> action)
    {
        var before = variables.Keys.Select(name => (name, Environment.GetEnvironmentVariable(name))).ToList();
        var proxy = HttpClient.DefaultProxy;
        try
        {
            HttpClient.DefaultProxy = new WebProxy(proxyUrl);
            foreach (var (name, value) in variables)
                Environment.SetEnvironmentVariable(name, value);
            return await action();
        }
        finally
        {
            HttpClient.DefaultProxy = proxy;
            foreach (var (name, value) in before)
                Environment.SetEnvironmentVariable(name, value);
        }
    }

    private static Task<string?[]> CallInFreshSdkAsync(IPEndPoint node)
    {
        var type = new FreshSdk()
            .LoadFromAssemblyPath(typeof(UserSettingsTests).Assembly.Location)
            .GetType(typeof(UserSettingsTests).FullName!)!;
        return (Task<string?[]>)type.GetMethod(nameof(CallAsync), BindingFlags.NonPublic | BindingFlags.Static)!.Invoke(null, [node])!;
    }

    private static async Task<string?[]> CallAsync(IPEndPoint node)
    {
        var timeout = TimeSpan.FromSeconds(30);
        await using var bucket = new ObjectBucket(node, timeout);
        await using var table = new DynamoTable(node, timeout);
        await using var queues = new MessageQueues(node, timeout, new ConcurrentDictionary<string, string>(StringComparer.Ordinal));
        return
        [
            (await bucket.CreateAsync(CancellationToken.None)).Error,
            (await bucket.PutAsync("o1", "x", CancellationToken.None)).Error,
            (await table.CreateAsync(CancellationToken.None)).Error,
            (await queues.CreateAsync("m1", CancellationToken.None)).Error,
        ];
    }

    private sealed class FreshSdk : AssemblyLoadContext
    {
        protected override Assembly? Load(AssemblyName assemblyName) =>
            assemblyName.Name is { } name && (name.StartsWith("AWSSDK", StringComparison.Ordinal) || name == "Elastickv.Jepsen.Workloads")
                ? LoadFromAssemblyPath(Path.Combine(AppContext.BaseDirectory, $"{name}.dll"))
                : null;
    }
}
