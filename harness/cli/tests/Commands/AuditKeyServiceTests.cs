using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>A real disk whose keys are wrapped again by Vault. The command reads the process's variables.</summary>
[NonParallelizable]
[Category("Slow")]
internal sealed class AuditKeyServiceTests
{
    [Test]
    public async Task Keys_are_unwrapped_through_the_service_and_a_wrong_token_is_bad_input()
    {
        LocalKeyService.Require(KeyServiceKind.Vault);
        using var folder = new TestFolder();
        await using var service = await KeyServiceHost.StartAsync(KeyServiceKind.Vault, default);
        var disk = await WriteDiskAsync(folder.Path, service.Connect());
        string[] command = ["audit", "--disk", $"n1={disk}", "--kek-uri", service.KekUri];

        var allowed = await RunAsync(command, service.NodeVariables);
        var denied = await RunAsync(command, service.NodeVariables.SetItem("VAULT_TOKEN", "wrong"));

        Assert.That(allowed.Output, Does.Match("key 4 +raft +active +decrypted 20 log entries"), allowed.Error);
        denied.IsBadInput("permission denied");
    }

    private static async Task<CommandLineRun> RunAsync(string[] command, IReadOnlyDictionary<string, string> variables)
    {
        var before = variables.Keys.ToDictionary(name => name, Environment.GetEnvironmentVariable);
        try
        {
            foreach (var (name, value) in variables)
                Environment.SetEnvironmentVariable(name, value);
            return await CommandLineRun.OfAsync(command);
        }
        finally
        {
            foreach (var (name, value) in before)
                Environment.SetEnvironmentVariable(name, value);
        }
    }

    private static async Task<string> WriteDiskAsync(string folder, KeyServiceClient service)
    {
        await using var archive = new GZipStream(Open("rotated.tar.gz"), CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(archive, folder, overwriteFiles: false);
        var kek = new byte[KeyWrap.KeySize];
        await using (var file = Open("kek"))
            await file.ReadExactlyAsync(kek);

        var path = Path.Combine(folder, "n1", "encryption", "keys.json");
        var sidecar = JsonNode.Parse(await File.ReadAllTextAsync(path))!;
        foreach (var (_, key) in sidecar["keys"]!.AsObject())
        {
            var plain = KeyWrap.Unwrap(kek, Convert.FromBase64String((string)key!["wrapped"]!))!;
            key["wrapped"] = Convert.ToBase64String(await service.WrapAsync(plain));
        }

        await File.WriteAllTextAsync(path, sidecar.ToJsonString());
        return Path.Combine(folder, "n1");
    }

    private static Stream Open(string name) => typeof(AuditKeyServiceTests).Assembly.GetManifestResourceStream(name)!;
}
