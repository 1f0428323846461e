namespace Testcontainers.Elastickv;

/// <summary>
/// Determines the command that starts the node in an image, since container arguments replace its <c>CMD</c>.
/// </summary>
internal static class ImageCommand
{
    /// <summary>The words that must precede the node's flags: none after an entry point, else the <c>CMD</c>.</summary>
    /// <exception cref="ElastickvException">The image has neither.</exception>
    public static IReadOnlyList<string> ProgramOf(IEnumerable<string>? entryPoint, IEnumerable<string>? command)
    {
        if (entryPoint?.Any(word => word.Length > 0) == true)
            return [];
        return command?.ToList() switch
        {
            null or [] => throw new ElastickvException("the image has neither an ENTRYPOINT nor a CMD that starts the node"),

            // The shell form of CMD would drop further arguments, and keep signals from the node.
            [var shell, "-c", var script] => [shell, "-c", $"exec {WithoutExec(script)} \"$@\"", "node"],
            var words => words,
        };
    }

    private static string WithoutExec(string script) =>
        script.StartsWith("exec ", StringComparison.Ordinal) ? script["exec ".Length..] : script;
}
