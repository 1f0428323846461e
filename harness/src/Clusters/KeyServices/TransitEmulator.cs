using System.Buffers.Text;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>
/// Emulates Vault's transit engine for one key: reading its type, encrypting and decrypting, which are the calls that
/// elastickv makes, and rotating it.
/// </summary>
/// <remarks>
/// Each node has its own token, the service's token followed by the node's id, so that calls can be counted by node.
/// </remarks>
internal sealed class TransitEmulator(string token)
{
    /// <summary>The mount and the name of the key.</summary>
    public const string Target = $"{Mount}/{KeyName}";

    private const string Mount = "transit", KeyName = "elastickv", Prefix = "vault:v";

    private readonly VersionedKey _key = new();

    /// <summary>Returns the id of the node whose token a request carries, or null.</summary>
    public static string? FindCaller(HttpRequest request) => SplitToken(request) is [_, var node] ? node : null;

    public string CreateToken(string node) => $"{token}.{node}";

    public async Task ServeAsync(HttpContext context)
    {
        var (status, body) = SplitToken(context.Request)[0] == token
            ? await AnswerAsync(context.Request)
            : Fail(StatusCodes.Status403Forbidden, "permission denied");
        (context.Response.StatusCode, context.Response.ContentType) = (status, "application/json");
        await context.Response.WriteAsync(body.ToJsonString(), context.RequestAborted);
    }

    private static Reply Succeed(JsonObject data) => new(StatusCodes.Status200OK, new() { ["data"] = data });

    private static Reply Fail(int status, params JsonNode?[] errors) =>
        new(status, new() { ["errors"] = new JsonArray(errors) });

    private static Reply Reject(string error) => Fail(StatusCodes.Status400BadRequest, error);

    /// <summary>Returns a field's text, which is empty if the field is absent.</summary>
    private static string Read(JsonObject body, string field) => $"{body[field]}";

    /// <summary>Vault takes a token from either header. Its Go client sends the first.</summary>
    private static string[] SplitToken(HttpRequest request) =>
        ((string?)request.Headers["X-Vault-Token"] ?? $"{request.Headers.Authorization}".Split(' ')[^1]).Split('.');

    private static string[] SplitPath(HttpRequest request) =>
        $"{request.Path}".Split('/', StringSplitOptions.RemoveEmptyEntries);

    private static byte[]? Decode(string text) => Base64.IsValid(text) ? Convert.FromBase64String(text) : null;

    private static async Task<Reply> WithBodyAsync(HttpRequest request, Func<JsonObject, byte[], Reply> answer)
    {
        try
        {
            var body = await JsonSerializer.DeserializeAsync<JsonObject>(
                request.Body, cancellationToken: request.HttpContext.RequestAborted) ?? [];
            return Decode(Read(body, "associated_data")) is { } associatedData
                ? answer(body, associatedData)
                : Reject("failed to base64 decode associated_data");
        }
        catch (JsonException)
        {
            return Reject("failed to parse JSON input");
        }
    }

    private async Task<Reply> AnswerAsync(HttpRequest request) => (request.Method, SplitPath(request)) switch
    {
        ("GET", ["v1", Mount, "keys", KeyName]) => Describe(_key.Latest),
        ("GET", ["v1", Mount, "keys", _]) => Fail(StatusCodes.Status404NotFound),
        ("PUT" or "POST", ["v1", Mount, "keys", KeyName, "rotate"]) => Describe(_key.Rotate()),
        ("PUT" or "POST", ["v1", Mount, "encrypt", KeyName]) => await WithBodyAsync(request, Encrypt),
        ("PUT" or "POST", ["v1", Mount, "decrypt", KeyName]) => await WithBodyAsync(request, Decrypt),
        ("PUT" or "POST", ["v1", Mount, "decrypt", _]) => Reject("encryption key not found"),

        // Vault's Go client does not retry this status, and puts the text into its error.
        _ => Fail(
            StatusCodes.Status501NotImplemented,
            $"elastickv-jepsen does not emulate {request.Method} {request.Path}: use --kek-service vault"),
    };

    private static Reply Describe(long version) =>
        Succeed(new() { ["name"] = KeyName, ["type"] = "aes256-gcm96", ["latest_version"] = version });

    private Reply Encrypt(JsonObject body, byte[] associatedData)
    {
        if (body["plaintext"] is null || Decode(Read(body, "plaintext")) is not { } plaintext)
            return Reject("the plaintext is missing or is not base64");
        var version = _key.Latest;
        var ciphertext = Convert.ToBase64String(_key.Encrypt(version, plaintext, associatedData));
        return Succeed(new() { ["ciphertext"] = $"{Prefix}{version}:{ciphertext}", ["key_version"] = version });
    }

    private Reply Decrypt(JsonObject body, byte[] associatedData)
    {
        var text = Read(body, "ciphertext");
        if (!text.StartsWith(Prefix, StringComparison.Ordinal)
            || text[Prefix.Length..].Split(':', 2) is not [var number, var encoded]
            || !long.TryParse(number, CultureInfo.InvariantCulture, out var version)
            || Decode(encoded) is not { } ciphertext)
        {
            return Reject("invalid ciphertext");
        }

        return _key.Decrypt(version, ciphertext, associatedData) is { } plaintext
            ? Succeed(new() { ["plaintext"] = Convert.ToBase64String(plaintext) })
            : Reject("cipher: message authentication failed");
    }

    private sealed record Reply(int Status, JsonObject Body);
}
