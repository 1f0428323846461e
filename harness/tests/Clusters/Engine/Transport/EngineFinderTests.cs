using System.Security.Cryptography;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Engine.Transport;

/// <summary>The same files and variables as the <c>docker</c> command has, and the same answers.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class EngineFinderTests : IDisposable
{
    private readonly TestFolder _config = new();
    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);

    public EngineFinderTests() => _variables["DOCKER_CONFIG"] = _config.Path;

    public void Dispose() => _config.Dispose();

    [Test]
    public void The_Docker_host_variable_takes_precedence_over_any_context()
    {
        MakeContext("prod", "tcp://10.0.0.9:2376");
        (_variables["DOCKER_HOST"], _variables["DOCKER_CONTEXT"]) = ("tcp://10.0.0.1:2375", "prod");

        Assert.That(Find(), Is.EqualTo(EngineAddress.Parse("tcp://10.0.0.1:2375", "DOCKER_HOST")));
    }

    [TestCase(null)]
    [TestCase("/my/certificates")]
    public void Tls_takes_the_certificates_of_the_path_or_of_the_configuration(string? path)
    {
        (_variables["DOCKER_HOST"], _variables["DOCKER_TLS_VERIFY"]) = ("tcp://10.0.0.1:2376", "1");
        if (path is not null)
            _variables["DOCKER_CERT_PATH"] = path;

        Assert.That(Find().Certificates, Is.EqualTo(path ?? _config.Path));
    }

    [Test]
    public void A_context_is_found_by_its_variable_with_its_certificates()
    {
        MakeContext("prod", "tcp://10.0.0.9:2376", withCertificates: true);
        _variables["DOCKER_CONTEXT"] = "prod";

        var address = Find();

        Assert.That((address.Host, address.Why), Is.EqualTo(("10.0.0.9", "context prod, which DOCKER_CONTEXT names")));
        Assert.That(address.Certificates, Does.StartWith(_config.Path).And.EndWith("docker"));
    }

    [Test]
    public void A_context_is_found_by_the_configuration()
    {
        MakeContext("lab", "ssh://me@lab");
        File.WriteAllText(_config.At("config.json"), """{"currentContext":"lab"}""");

        Assert.That(Find(), Has.Property(nameof(EngineAddress.IsSsh)).True.And.Property(nameof(EngineAddress.Why)).Contains("config.json"));
    }

    [Test]
    public void A_missing_context_is_named_in_the_error()
    {
        _variables["DOCKER_CONTEXT"] = "gone";

        Assert.That(Find, Throws.TypeOf<EngineException>().With.Message.Contains("gone").And.Message.Contains("docker context ls"));
    }

    [Test]
    public void A_damaged_configuration_file_is_named_in_the_error()
    {
        File.WriteAllText(_config.At("config.json"), "{");

        Assert.That(Find, Throws.TypeOf<EngineException>().With.Message.Contains("config.json"));
    }

    [Test]
    public void The_default_is_the_standard_socket_or_the_rootless_one()
    {
        File.WriteAllText(_config.At("docker.sock"), "");
        _variables["XDG_RUNTIME_DIR"] = _config.Path;

        Assert.That(Find().Socket, Is.EqualTo(File.Exists("/var/run/docker.sock") ? "/var/run/docker.sock" : _config.At("docker.sock")));
    }

    private EngineAddress Find() => new EngineFinder(name => _variables.GetValueOrDefault(name)).Find();

    private void MakeContext(string name, string host, bool withCertificates = false)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(name)));
        Directory.CreateDirectory(_config.At("contexts", "meta", hash));
        File.WriteAllText(_config.At("contexts", "meta", hash, "meta.json"), """{"Endpoints":{"docker":{"Host":"HOST"}}}""".Replace("HOST", host, StringComparison.Ordinal));
        if (withCertificates)
            Directory.CreateDirectory(_config.At("contexts", "tls", hash, "docker"));
    }
}
