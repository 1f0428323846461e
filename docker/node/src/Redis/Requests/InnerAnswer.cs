namespace Elastickv.Node.Redis.Requests;

/// <summary>The outcome of a non-Redis request executed through <see cref="Commands.InnerCommands"/>.</summary>
/// <param name="Reply">The reply body, on success.</param>
/// <param name="Error">The error text, on failure.</param>
internal readonly record struct InnerAnswer(InnerEnd End, ReadOnlyMemory<byte> Reply, string Error)
{
    public bool IsRead { get; init; }

    /// <param name="outcome">Its reply is a bulk string or an error.</param>
    /// <param name="refusal">The code that errors of the command itself begin with, and a space.</param>
    public static InnerAnswer Of(RouteOutcome outcome, string refusal)
    {
        ReadOnlyMemory<byte> reply = outcome.Reply;
        if (outcome.Error is null && reply.Span[0] == (byte)'$')
            return new InnerAnswer(InnerEnd.Done, reply[(reply.Span.IndexOf((byte)'\n') + 1)..^2], "");
        string error = outcome.ErrorText;
        if (error.StartsWith(refusal, StringComparison.Ordinal))
            return new InnerAnswer(InnerEnd.Refused, default, error[refusal.Length..]);
        return new InnerAnswer(outcome.IsOpen || ErrorReplies.IsDefinite(error) ? InnerEnd.NotDone : InnerEnd.Unknown, default, error);
    }
}
