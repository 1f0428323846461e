namespace Elastickv.Node.Configuration;

/// <summary>Reads the <see cref="NodeProfile"/> from the environment.</summary>
internal static class NodeProfiles
{
    public const string Variable = "ELASTICKV_PROFILE";
    private const string Upstream = "upstream";

    public static bool IsUpstream(Func<string, string?> environment) => environment(Variable) == Upstream;

    /// <exception cref="RefusalException">The variable names no profile.</exception>
    public static NodeProfile Read(Func<string, string?> environment) => environment(Variable) switch
    {
        null or "" or "reference" => NodeProfile.Reference,
        Upstream => NodeProfile.Upstream,
        var other => throw new RefusalException($"{Variable}: unknown profile \"{other}\"; use reference or upstream"),
    };
}
