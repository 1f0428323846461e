using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>
/// A key service with one key, started on loopback for one run. Its random token is worthless once it has stopped.
/// </summary>
internal sealed class KeyServiceHost : IAsyncDisposable
{
    /// <summary>
    /// The name of the access token's file. The <c>kek</c> prefix keeps the <c>serve</c> command from exposing it.
    /// </summary>
    internal const string TokenFile = "kek-token";

    private const string Region = "us-east-1", TransitUri = $"{VaultTransitClient.Scheme}://{TransitEmulator.Target}";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly KeyServiceKind _kind;
    private readonly string _token = RandomNumberGenerator.GetHexString(32, lowercase: true);
    private readonly GcpKmsEmulator _kms;
    private readonly TransitEmulator _transit;
    private readonly ProcessRegistry _registry = ProcessRegistry.Open(ProcessRegistry.DefaultFolder);
    private ChildProcess? _process;
    private KeyServiceGate? _own;
    private KeyServiceGate? _gate;
    private string _url = "";

    private KeyServiceHost(KeyServiceKind kind) =>
        (_kind, _kms, _transit) = (kind, new GcpKmsEmulator(_token), new TransitEmulator(_token));

    /// <summary>
    /// Environment variables that keep a node from reaching any key service or searching for credentials. They point to
    /// port 0.
    /// </summary>
    public static ImmutableDictionary<string, string> NoServiceVariables => Enum.GetValues<KeyServiceKind>()
        .SelectMany(kind => VariablesFor(kind, "http://127.0.0.1:0", "none"))
        .ToImmutableDictionary(StringComparer.Ordinal)
        .SetItem("GOOGLE_APPLICATION_CREDENTIALS", "/dev/null");

    /// <summary>The value of <c>--kekUri</c>.</summary>
    public string KekUri { get; private set; } = "";

    /// <summary>The environment variables for direct access to the service, bypassing the fault proxy.</summary>
    public ImmutableDictionary<string, string> NodeVariables => VariablesFor(_kind, _url, _token);

    /// <summary>The fault-injecting proxy for the nodes' requests; null before <see cref="OpenGateAsync"/>.</summary>
    public IKeyServiceGate? Gate => _gate;

    /// <summary>Returns the name of the service's executable if it is not on the <c>PATH</c>; otherwise null.</summary>
    public static string? FindMissingProgram(KeyServiceKind kind) =>
        ProgramOf(kind) is { } name && Locate(name) is null ? name : null;

    /// <exception cref="ClusterException">Its program is missing or does not start.</exception>
    public static async Task<KeyServiceHost> StartAsync(KeyServiceKind kind, CancellationToken cancellationToken)
    {
        if (FindMissingProgram(kind) is { } missing)
            throw new ClusterException(
                $"the key service needs {missing} on the PATH: install it, for example from conda-forge, "
                + "or use --kek-service transit");
        var host = new KeyServiceHost(kind);
        try
        {
            host.KekUri = await host.StartServiceAsync(cancellationToken);
            return host;
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    /// <summary>Gives the nodes the service's URI, and their own tokens if the service tells them apart.</summary>
    public NodeTuning Configure(NodeTuning tuning, int nodes) => tuning with
    {
        KekUri = KekUri,
        Optional = _kind != KeyServiceKind.Transit ? tuning.Optional : tuning.Optional.AddRange(
            from node in NodeIds.All(nodes)
            let variables = ImmutableSortedDictionary<string, string>.Empty
                .Add(VaultTransitClient.TokenVariable, _transit.CreateToken(node))
            select new NodeOptions([node], [], variables)),
    };

    public KeyServiceClient Connect() => KeyServiceClient.Open(KekUri, NodeVariables.GetValueOrDefault);

    /// <summary>
    /// Starts the fault-injecting proxy at a local address, and returns the environment variables that point a node to
    /// it.
    /// </summary>
    public async Task<ImmutableDictionary<string, string>> OpenGateAsync(IPAddress address)
    {
        _gate = await OpenAsync(address);
        _gate.Rotate = () => Connect().RotateAsync();
        return VariablesFor(_kind, _gate.Url, _token);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var gate in new[] { _gate, _own }.OfType<KeyServiceGate>())
            await gate.DisposeAsync();
        if (_process is not null)
            await _process.KillAsync();
        _registry.Dispose();
    }

    /// <summary>Keeps the token in a run's folder, so that disks and logs can be searched for it.</summary>
    internal void SaveToken(string runDirectory)
    {
        using var file = new StreamWriter(Path.Combine(runDirectory, TokenFile), new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        file.Write(_token);
    }

    private static string? ProgramOf(KeyServiceKind kind) => kind switch
    {
        KeyServiceKind.Vault => "vault",
        KeyServiceKind.Aws => "moto_server",
        _ => null,
    };

    private static string? Locate(string program) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(':', StringSplitOptions.RemoveEmptyEntries)
        .Select(folder => Path.GetFullPath(Path.Combine(folder, program)))
        .FirstOrDefault(File.Exists);

    private static async Task<bool> AcceptsAsync(IPEndPoint port, CancellationToken cancellationToken)
    {
        using var socket = new Socket(port.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(port, cancellationToken).AsTask()
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return socket.Connected;
    }

    private Task<KeyServiceGate> OpenAsync(IPAddress address) => _kind switch
    {
        KeyServiceKind.Gcp => KeyServiceGate.OpenAsync(address, _kms),
        KeyServiceKind.Transit => KeyServiceGate.OpenAsync(address, _transit),
        _ => KeyServiceGate.OpenAsync(address, _url),
    };

    private async Task<string> StartServiceAsync(CancellationToken cancellationToken)
    {
        if (ProgramOf(_kind) is null)
        {
            _own = await OpenAsync(IPAddress.Loopback);
            _url = _own.Url;
            return _kind == KeyServiceKind.Gcp ? $"{GcpKmsClient.Scheme}://{GcpKmsEmulator.KeyName}" : TransitUri;
        }

        using var port = new PortReservation(0);
        var isUnsealed = StartProgram(port.Address);
        await Repeat.UntilAsync(
            async stop =>
                _process!.Exited.IsCompleted || (isUnsealed.IsCompleted && await AcceptsAsync(port.Address, stop)),
            Poll,
            StartTimeout,
            TimeProvider.System,
            cancellationToken);
        try
        {
            if (_kind == KeyServiceKind.Aws)
                return $"{AwsKmsClient.Scheme}://"
                    + await AwsKmsClient.CreateKeyAsync(Region, NodeVariables.GetValueOrDefault);
            await new VaultTransitClient(TransitEmulator.Target, NodeVariables.GetValueOrDefault).CreateKeyAsync();
            return TransitUri;
        }
        catch (Exception e)
        {
            var reason = (_process!.Exited.IsCompleted ? _process.LastLine : null) ?? e.GetBaseException().Message;
            throw new ClusterException(
                $"{ProgramOf(_kind)} did not start ({reason.Replace(_token, "TOKEN", StringComparison.Ordinal)}): "
                + "check its installation",
                e);
        }
    }

    /// <summary>
    /// Starts the service process. The task completes once Vault is unsealed, which is after it starts listening.
    /// </summary>
    private Task StartProgram(IPEndPoint address)
    {
        _url = $"http://{address}";
        ImmutableArray<string> arguments = _kind == KeyServiceKind.Vault
            ? ["server", "-dev", "-dev-no-store-token", $"-dev-listen-address={address}"]
            : ["--host", $"{address.Address}", "--port", $"{address.Port}"];
        var environment = BlankInheritedVariables(_kind).SetItem("VAULT_DEV_ROOT_TOKEN_ID", _token);
        var ready = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _process = ChildProcess.Start(
            new ProcessCommand(Locate(ProgramOf(_kind)!)!, arguments, Path.GetTempPath(), environment),
            _registry,
            line => _ = line.Span.IndexOf("Root Token"u8) >= 0 && ready.TrySetResult());
        return _kind == KeyServiceKind.Vault ? ready.Task : Task.CompletedTask;
    }

    /// <summary>
    /// Returns empty overrides for the user's service variables, so that <c>VAULT_AGENT_ADDR</c> and the like cannot
    /// redirect a node.
    /// </summary>
    private static ImmutableDictionary<string, string> BlankInheritedVariables(KeyServiceKind kind)
    {
        var prefix = kind switch { KeyServiceKind.Gcp => "GOOGLE_", KeyServiceKind.Aws => "AWS_", _ => "VAULT_" };
        return Environment.GetEnvironmentVariables().Keys.Cast<string>()
            .Where(name => name.StartsWith(prefix, StringComparison.Ordinal))
            .ToImmutableDictionary(name => name, _ => "", StringComparer.Ordinal);
    }

    private static ImmutableDictionary<string, string> VariablesFor(KeyServiceKind kind, string url, string token) =>
        BlankInheritedVariables(kind).SetItems(kind switch
        {
            KeyServiceKind.Vault or KeyServiceKind.Transit =>
                [new(VaultTransitClient.AddressVariable, url), new(VaultTransitClient.TokenVariable, token)],
            KeyServiceKind.Gcp => [new(Variables.GcpEndpoint, url), new(Variables.GcpToken, token)],
            _ =>
            [
                new(AwsKmsClient.EndpointVariable, url),
                new(AwsKmsClient.IdVariable, "jepsen"),
                new(AwsKmsClient.SecretVariable, token),
                new("AWS_SESSION_TOKEN", ""),
                new("AWS_CONFIG_FILE", "/dev/null"),
                new("AWS_SHARED_CREDENTIALS_FILE", "/dev/null"),
                new("AWS_EC2_METADATA_DISABLED", "true"),
            ],
        });
}
