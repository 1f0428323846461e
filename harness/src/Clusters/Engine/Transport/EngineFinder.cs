using System.Text.Json;
using Docker.DotNet;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>
/// Locates the Engine as the <c>docker</c> CLI does: <c>DOCKER_HOST</c>, then the context from <c>DOCKER_CONTEXT</c> or
/// <c>config.json</c>, then the default socket, then a rootless one.
/// </summary>
/// <param name="variable">Reads a variable of the environment.</param>
internal sealed class EngineFinder(Func<string, string?> variable) : IDockerCliSettings
{
    private const string UsualSocket = "/var/run/docker.sock";
    private const string DefaultContext = "default";

    public string? DockerConfig => Variable("DOCKER_CONFIG");

    public string? DockerHost => Variable(EngineAddress.Variable);

    public string? DockerTlsVerify => Variable("DOCKER_TLS_VERIFY");

    public string? DockerContext => Variable("DOCKER_CONTEXT");

    public string ConfigFolder => DockerConfig ?? Path.Combine(Variable("HOME") ?? "/", ".docker");

    /// <exception cref="EngineException">The configuration is invalid.</exception>
    public EngineAddress Find()
    {
        if (DockerHost is { } host)
            return EngineAddress.Parse(host, EngineAddress.Variable, DockerTlsVerify is null ? null : Variable("DOCKER_CERT_PATH") ?? ConfigFolder);
        var (context, why) = DockerContext is { } named ? (named, "DOCKER_CONTEXT") : (CurrentContext(), $"{ConfigFolder}/config.json");
        return context is null or DefaultContext ? OfThisMachine() : OfContext(context, $"context {context}, which {why} names");
    }

    private string? Variable(string name) => variable(name) is { Length: > 0 } value ? value : null;

    private string? CurrentContext()
    {
        var file = Path.Combine(ConfigFolder, "config.json");
        try
        {
            if (!File.Exists(file))
                return null;
            using var config = JsonDocument.Parse(File.ReadAllBytes(file));
            return config.RootElement.TryGetProperty("currentContext", out var name) && name.GetString() is { Length: > 0 } context ? context : null;
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException or InvalidOperationException)
        {
            throw new EngineException($"cannot read the Docker context from {file}: {e.Message}", e);
        }
    }

    private EngineAddress OfContext(string context, string why)
    {
        try
        {
            var endpoint = new DockerConfig(this).GetEndpoint(context);
            var hash = Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(context)));
            var certificates = Path.Combine(ConfigFolder, "contexts", "tls", hash, "docker");
            return EngineAddress.Parse(endpoint.OriginalString, why, Directory.Exists(certificates) ? certificates : null);
        }
        catch (DockerConfigurationException e)
        {
            throw new EngineException($"{e.Message} ({why}): docker context ls lists the contexts.", e);
        }
    }

    private EngineAddress OfThisMachine()
    {
        string[] rootless = [Path.Combine(Variable("XDG_RUNTIME_DIR") ?? "/nowhere", "docker.sock"), Path.Combine(ConfigFolder, "run", "docker.sock")];
        return !File.Exists(UsualSocket) && Array.Find(rootless, File.Exists) is { } socket
            ? EngineAddress.Parse($"unix://{socket}", "the socket of rootless Docker")
            : EngineAddress.Parse($"unix://{UsualSocket}", "the default socket");
    }
}
