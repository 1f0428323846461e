using System.Buffers.Text;
using System.Formats.Tar;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Tests.Clusters.Engine;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

internal sealed class ImageSupplyTests
{
    private const string Pull = "POST /v1.41/images/create";
    private const string Build = "POST /v1.41/build";
    private const string Image = "registry.example:5000/team/elastickv";
    private const string Toolbox = DockerClusterOptions.DefaultToolbox;

    private List<string> _progress = null!;
    private List<string?> _pulled = null!;
    private TestFolder _home = null!;
    private FakeEngine _engine = null!;
    private EngineClient _client = null!;
    private JsonNode? _credentials;

    private ImageSupply Supply => new(_client, _progress.Add, TimeProvider.System)
    {
        Login = new RegistryLogin(name => name is "DOCKER_CONFIG" or "PATH" ? _home.Path : null),
    };

    [SetUp]
    public async Task SetUpAsync()
    {
        (_progress, _pulled, _home, _credentials) = ([], [], new TestFolder(), null);
        _engine = await FakeEngine.StartAsync();
        _client = await EngineClient.ConnectAsync(_engine.Address, TimeProvider.System, default);
    }

    [TearDown]
    public async Task TearDownAsync()
    {
        _client.Dispose();
        await _engine.DisposeAsync();
        _home.Dispose();
    }

    [TestCase(Image, Image + ":latest")]
    [TestCase(Image + ":v1", Image + ":v1")]
    [TestCase(Image + "@sha256:00", Image + "@sha256:00")]
    public async Task A_missing_image_is_pulled_once_and_only_in_one_version(string image, string reference)
    {
        ServePull(image);

        var first = await Supply.NodeAsync(image, default);
        await Supply.NodeAsync(image, default);

        Assert.That(first.Id, Is.EqualTo("sha256:1"));
        Assert.That(_pulled, Is.EqualTo((string[])[reference]));
        Assert.That(_progress, Has.Some.Contains(image));
    }

    [TestCase(Image, "registry.example:5000", "me")]
    [TestCase(Image, "https://registry.example:5000/v2/", "me")]
    [TestCase("team/elastickv", "https://index.docker.io/v1/", "me")]
    [TestCase("docker.io/team/elastickv", "https://index.docker.io/v1/", "me")]
    [TestCase(Image, "registry.example", null)]
    [TestCase(Image, "https://index.docker.io/v1/", null)]
    [Category("Slow")]
    public async Task A_pull_sends_the_login_of_its_own_registry_only(string image, string registry, string? user)
    {
        var auth = Convert.ToBase64String("me:pass:word"u8);
        await ConfigureAsync($$"""{"auths": {"{{registry}}": {"auth": "{{auth}}"} } }""");
        ServePull(image);

        await Supply.NodeAsync(image, default);

        Assert.That((string?)_credentials?["username"], Is.EqualTo(user));
        Assert.That((string?)_credentials?["password"], Is.EqualTo(user is null ? null : "pass:word"));
    }

    [TestCase("""{"credsStore": "test"}""", "me", "password")]
    [TestCase("""{"credsStore": "other", "credHelpers": {"registry.example:5000": "test"}}""", "me", "password")]
    [TestCase("""{"credsStore": "test"}""", "<token>", "identitytoken")]
    public async Task A_credential_helper_is_asked_for_the_registry(string config, string user, string field)
    {
        await ConfigureAsync(config);
        var helper = _home.At("docker-credential-test");
        await File.WriteAllTextAsync(helper, $$"""
            #!/bin/sh
            printf '{"Username": "{{user}}", "Secret": "%s %s"}' "$1" "$(cat)"
            """);
        File.SetUnixFileMode(helper, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        ServePull(Image);

        await Supply.NodeAsync(Image, default);

        Assert.That((string?)_credentials?[field], Is.EqualTo("get registry.example:5000"));
    }

    [Test]
    public async Task A_damaged_configuration_is_named_without_its_content()
    {
        await ConfigureAsync("""{"auths": secret""");

        Assert.That(
            async () => await Supply.NodeAsync(Image, default),
            Throws.TypeOf<ClusterException>().With.Message.Contains("config.json").And.Message.Not.Contains("secret"));
    }

    [TestCase(404, """{"message":"access denied"}""")]
    [TestCase(200, """{"status":"Pulling"}{"errorDetail":{"message":"access denied"},"error":"access denied"}""")]
    public void A_failed_pull_gives_the_reason_and_the_remedy(int status, string body)
    {
        _engine.Json(Pull, body, status);

        Assert.That(
            async () => await Supply.NodeAsync(Image, default),
            Throws.TypeOf<ClusterException>().With.Message.Contains("access denied").And.Message.Contains("docker login"));
    }

    [Test]
    public void The_reference_image_is_never_pulled()
    {
        Assert.That(
            async () => await Supply.NodeAsync(DockerClusterOptions.DefaultImage, default),
            Throws.TypeOf<ClusterException>().With.Message.Contains("--driver process"));
        Assert.That(_engine.Calls, Has.None.StartsWith(Pull));
    }

    [TestCase("elastickv-jepsen/base", 0)]
    [TestCase("debian:bookworm-slim", 1)]
    public async Task A_missing_toolbox_is_built_from_the_local_base_or_else_from_Debian(string baseImage, int pulls)
    {
        if (pulls == 0)
            Add(baseImage);
        ServePull(baseImage);
        var (dockerfile, arguments) = ("", "");
        _engine.On(Build, async context =>
        {
            await using var tar = new TarReader(context.Request.Body);
            using var text = new StreamReader((await tar.GetNextEntryAsync(copyData: true))!.DataStream!);
            (dockerfile, arguments) = (await text.ReadToEndAsync(), $"{context.Request.Query["buildargs"]}");
            Add($"{context.Request.Query["t"]}");
            await context.Response.WriteAsync("""{"stream":"Successfully built"}""");
        });

        await Task.WhenAll(Supply.ToolboxAsync(Toolbox, default), Supply.ToolboxAsync(Toolbox, default));

        Assert.That(dockerfile, Does.Contain("iptables"));
        Assert.That((string?)JsonNode.Parse(arguments)!["BASE_IMAGE"], Is.EqualTo(baseImage));
        Assert.That(_pulled, Has.Count.EqualTo(pulls));
        Assert.That(_engine.Calls, Has.One.StartsWith(Build));
    }

    [Test]
    public void A_failed_build_gives_the_reason_and_the_remedy()
    {
        Add("elastickv-jepsen/base");
        _engine.Json(Build, """{"errorDetail":{"message":"apt-get returned 100"}}""");

        Assert.That(
            async () => await Supply.ToolboxAsync(Toolbox, default),
            Throws.TypeOf<ClusterException>().With.Message.Contains("returned 100").And.Message.Contains(ImageSupply.BaseVariable));
    }

    private Task ConfigureAsync(string json) => File.WriteAllTextAsync(_home.At("config.json"), json);

    private void Add(string image) => _engine.Json($"GET /v1.41/images/{image}/json", """{"Id":"sha256:1"}""");

    private void ServePull(string image) => _engine.On(Pull, async context =>
    {
        _pulled.Add(context.Request.Query["fromImage"]);
        var header = $"{context.Request.Headers["X-Registry-Auth"]}";
        _credentials = header.Length == 0 ? null : JsonNode.Parse(Encoding.UTF8.GetString(Base64Url.DecodeFromChars(header)));
        Add(image);
        await context.Response.WriteAsync("""{"status":"Downloaded newer image"}""");
    });
}
