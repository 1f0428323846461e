using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>
/// Reads the credentials that <c>docker login</c> stored, in <c>config.json</c> or in a credential helper. The Engine
/// keeps none, so a client must send them with each pull.
/// </summary>
/// <param name="variable">Reads an environment variable.</param>
internal sealed class RegistryLogin(Func<string, string?> variable)
{
    private const string DockerHub = "https://index.docker.io/v1/";

    /// <summary>The user name with which a helper marks its secret as an identity token.</summary>
    private const string TokenUser = "<token>";

    public static RegistryLogin FromEnvironment { get; } = new(Environment.GetEnvironmentVariable);

    /// <summary>The credentials for an image's registry, and for no other; null if the user has not logged in there.</summary>
    /// <exception cref="EngineException">The configuration or its helper cannot be read.</exception>
    public async Task<AuthConfig?> FindAsync(string image, CancellationToken cancellationToken)
    {
        var file = Path.Combine(new EngineFinder(variable).ConfigFolder, "config.json");
        if (!File.Exists(file))
            return null;
        var registry = RegistryOf(image);
        try
        {
            var config = JsonNode.Parse(await File.ReadAllTextAsync(file, cancellationToken));
            var helper = (string?)(Entry(config?["credHelpers"], registry) ?? config?["credsStore"]);
            var stored = helper is { Length: > 0 } ? await AskHelperAsync(helper, registry, cancellationToken) : null;
            return stored ?? Decode(Entry(config?["auths"], registry), registry);
        }
        catch (Exception e) when (e
            is JsonException or FormatException or InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            // The parser's message may quote a secret.
            throw new EngineException($"the credentials that {file} names cannot be read: run docker login again", e);
        }
    }

    /// <summary>
    /// Returns an image's registry. As in Docker, the first path segment counts only if it looks like a host name.
    /// </summary>
    private static string RegistryOf(string image) =>
        image.Split('/') is [var host, _, ..] && (host == "localhost" || host.AsSpan().ContainsAny('.', ':'))
            ? Normalize(host)
            : DockerHub;

    private static string Normalize(string address) => address.Split("://")[^1].Split('/')[0] switch
    {
        "docker.io" or "index.docker.io" or "registry-1.docker.io" => DockerHub,
        var host => host,
    };

    private static JsonNode? Entry(JsonNode? entries, string registry) =>
        entries?.AsObject().FirstOrDefault(entry => Normalize(entry.Key) == registry).Value;

    private static AuthConfig? Decode(JsonNode? entry, string registry)
    {
        if ((string?)entry?["identitytoken"] is { Length: > 0 } token)
            return new AuthConfig { ServerAddress = registry, IdentityToken = token };
        var pair = Encoding.UTF8.GetString(Convert.FromBase64String((string?)entry?["auth"] ?? ""));
        return pair.Split(':', 2) is [var user, var password]
            ? new AuthConfig { ServerAddress = registry, Username = user, Password = password }
            : null;
    }

    /// <summary>
    /// Queries a credential helper. Returns null if it is not installed or has no entry, since public images need no
    /// credentials.
    /// </summary>
    private async Task<AuthConfig?> AskHelperAsync(string helper, string registry, CancellationToken cancellationToken)
    {
        var program = (variable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.Combine(folder, $"docker-credential-{helper}"))
            .FirstOrDefault(File.Exists);
        if (program is null)
            return null;
        using var process = StartHelper(program);
        await using var kill = cancellationToken.Register(process.Kill);
        await process.StandardInput.WriteAsync(registry.AsMemory(), cancellationToken);
        process.StandardInput.Close();
        var output = await process.StandardOutput.ReadToEndAsync(cancellationToken);
        await process.WaitForExitAsync(cancellationToken);
        if (process.ExitCode != 0)
            return null;
        var reply = JsonNode.Parse(output);
        var (user, secret) = ((string?)reply?["Username"] ?? "", (string?)reply?["Secret"] ?? "");
        return user == TokenUser
            ? new AuthConfig { ServerAddress = registry, IdentityToken = secret }
            : new AuthConfig { ServerAddress = registry, Username = user, Password = secret };
    }

    private static Process StartHelper(string program)
    {
        try
        {
            return Process.Start(new ProcessStartInfo(program, "get")
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            })!;
        }
        catch (Win32Exception e)
        {
            throw new EngineException($"the credential helper {program} cannot be started: {e.Message}", e);
        }
    }
}
