using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

/// <summary>
/// Defect: strips Redis error codes from replies. The real elastickv omits most codes, except on leadership errors.
/// </summary>
internal sealed class BareErrors() : Defect("bare-errors", "H-10")
{
    private const string UnknownKey = "ERR encryption: unknown key_id: ";

    /// <summary>Prefixes of the error replies that the real elastickv does send with an <c>ERR</c> code.</summary>
    private static readonly string[] Coded = ["ERR unsupported command", "ERR leader redis address unknown"];

    public override string Summary => "Failures between nodes reach clients as raw text, without a Redis error code.";

    public override Detector FoundBy => new("duplicate-forward", "error-codes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Protocols = seams.Protocols with { ErrorText = Strip } };

    private static string Strip(string error)
    {
        if (ErrorReplies.FindNetworkError(error) is { } reason)
            return reason;

        if (error.StartsWith(UnknownKey, StringComparison.Ordinal))
            return $"store: decrypt value: key_id={error[UnknownKey.Length..]}: encryption: unknown key_id";

        bool isBare = error.StartsWith("ERR ", StringComparison.Ordinal)
            && !Coded.Any(start => error.StartsWith(start, StringComparison.Ordinal));
        return isBare ? ErrorReplies.WithoutCode(error) : error;
    }
}
