using System.Text;

namespace Elastickv.Node.Redis.Requests;

/// <summary>The result of one attempt to execute or forward a request.</summary>
/// <param name="Reply">RESP2 to pass on, or empty.</param>
/// <param name="Error">The error reply, its code first, or null.</param>
/// <param name="IsOpen">Whether the request definitely had no effect and may be retried.</param>
internal readonly record struct RouteOutcome(ReadOnlyMemory<byte> Reply, string? Error, bool IsOpen)
{
    /// <summary>Whether the client gets an error, from the cluster or from the command.</summary>
    public bool IsError => Error is not null || Reply.Span.StartsWith("-"u8);

    /// <summary>The error, its code first. Valid if <see cref="IsError"/>.</summary>
    public string ErrorText => Error ?? Encoding.UTF8.GetString(Reply.Span[1..]).TrimEnd();

    public static RouteOutcome Done(ReadOnlyMemory<byte> reply) => new(reply, null, IsOpen: false);

    /// <summary>Creates a final failure, which is not retried.</summary>
    public static RouteOutcome Failed(string error) => new(default, error, IsOpen: false);

    /// <summary>Creates a retryable failure for an attempt that had no effect.</summary>
    public static RouteOutcome NotDone(string error) => new(default, error, IsOpen: true);
}
