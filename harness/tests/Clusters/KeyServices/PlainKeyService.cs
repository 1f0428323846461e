using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;

/// <summary>Calls Vault or moto as elastickv does, over plain HTTP and without any client library.</summary>
internal sealed class PlainKeyService(string url, string token, string? arn = null)
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });

    public async Task<byte[]> WrapAsync(byte[] key, bool isBound) => arn is null
        ? Encoding.ASCII.GetBytes(await TransitAsync("encrypt", "plaintext", Convert.ToBase64String(key), isBound))
        : await KmsAsync("Encrypt", "Plaintext", key, "CiphertextBlob");

    public async Task<byte[]> UnwrapAsync(byte[] wrapped) => arn is null
        ? Convert.FromBase64String(await TransitAsync("decrypt", "ciphertext", Encoding.ASCII.GetString(wrapped), true))
        : await KmsAsync("Decrypt", "CiphertextBlob", wrapped, "Plaintext");

    /// <summary>Posts to a path of Vault, or calls an action of KMS.</summary>
    public async Task<JsonNode?> PostAsync(string target, JsonObject body)
    {
        var isVault = target.StartsWith('/');
        using var request = new HttpRequestMessage(HttpMethod.Post, isVault ? url + target : url);
        request.Content = new StringContent(body.ToJsonString());
        request.Headers.Add(isVault ? "X-Vault-Token" : "X-Amz-Target", isVault ? token : $"TrentService.{target}");
        request.Headers.TryAddWithoutValidation(
            "Authorization", "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/kms/aws4_request, Signature=0");
        using var response = await Http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.That(response.IsSuccessStatusCode, Is.True, text);
        return text.Length == 0 ? null : JsonNode.Parse(text);
    }

    private async Task<string> TransitAsync(string action, string field, string value, bool isBound)
    {
        var body = new JsonObject { [field] = value };
        if (isBound)
            body["associated_data"] = Convert.ToBase64String("elastickv-dek-wrap-v1"u8);
        var data = (await PostAsync($"/v1/transit/{action}/elastickv", body))!["data"]!;
        return (string)(data["ciphertext"] ?? data["plaintext"])!;
    }

    private async Task<byte[]> KmsAsync(string action, string field, byte[] value, string result)
    {
        var body = new JsonObject
        {
            ["KeyId"] = arn,
            [field] = Convert.ToBase64String(value),
            ["EncryptionContext"] = new JsonObject { ["elastickv-purpose"] = "dek-wrap-v1" },
        };
        return Convert.FromBase64String((string)(await PostAsync(action, body))![result]!);
    }
}
