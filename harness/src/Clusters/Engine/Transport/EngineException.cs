using System.Net;
using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>
/// Thrown when the Docker Engine rejects a call or does not respond (<see cref="Status"/> is then null). The message is
/// one line, with a remedy if known.
/// </summary>
internal sealed class EngineException : Exception
{
    public EngineException(string message)
        : base(message)
    {
    }

    public EngineException(string message, Exception innerException)
        : base(message, innerException)
    {
    }

    public EngineException(HttpStatusCode status, string message)
        : base(message) => Status = status;

    /// <summary>Extracts the message from an error response as one line. Returns null if there is none.</summary>
    internal static string? MessageOf(string? body)
    {
        try
        {
            using var json = JsonDocument.Parse(body ?? "");
            return OneLine(json.RootElement.TryGetProperty("message", out var message) ? message.GetString() : null);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return OneLine(body);
        }
    }

    private static string? OneLine(string? text) =>
        string.IsNullOrWhiteSpace(text) ? null : string.Join(' ', text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));

    /// <summary>The HTTP status; null if the Engine sent no error response.</summary>
    public HttpStatusCode? Status { get; }

    /// <summary>Whether the container, image, network, volume or path does not exist.</summary>
    public bool IsNotFound => Status == HttpStatusCode.NotFound;

    /// <summary>Whether the resource's state forbids the call, or its name is taken.</summary>
    public bool IsConflict => Status == HttpStatusCode.Conflict;
}
